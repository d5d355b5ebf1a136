/* units: lengths of time, and limits that many formats share. */
#ifndef CRYPTO_UNITS_H
#define CRYPTO_UNITS_H

#define SECOND_MS   1000ull
#define MINUTE_MS   (60 * SECOND_MS)
#define HOUR_MS     (60 * MINUTE_MS)
#define DAY_MS      (24 * HOUR_MS)
#define WEEK_MS     (7 * DAY_MS)
#define DAY_SECONDS 86400

/* The longest absence that a node can make up for. Payloads, private prekeys, and messages and orders that wait for a node are all
   kept this long. */
#define ABSENCE_MS_MAX (75 * DAY_MS)

#define DOMAIN_BYTES_MAX       253 /* of a name in DNS, without its final dot */
#define DOMAIN_LABEL_BYTES_MAX 63

#endif
