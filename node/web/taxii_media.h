/* taxii_media: content negotiation of TAXII 2.1 (OASIS, section 3.5 to 3.7). Pure. */
#ifndef NODE_TAXII_MEDIA_H
#define NODE_TAXII_MEDIA_H

#define TAXII_MEDIA         "application/taxii+json;version=2.1"
#define TAXII_MEDIA_STIX    "application/stix+json;version=2.1"
#define TAXII_MEDIA_STIX_20 "application/stix+json;version=2.0"

/* May an answer of TAXII_MEDIA go to a client with this Accept header? Null (none was sent) takes everything. */
bool taxii_media_accepted(const char *accept);

/* Does this Content-Type say that a body is a TAXII envelope, or a STIX bundle, of 2.0 or 2.1, as some clients post it? */
bool taxii_media_content(const char *content);

#endif
