// What the node reads out of a ledger row's texts (ledger_details_outcome).

interface LedgerRow {
  outcome: "unsent" | "ended" | "";
}
