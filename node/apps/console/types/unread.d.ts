// Requests and questions of whose answers no page reads anything.

type UnreadRequest =
  | "alert seen"
  | `case ${"assign" | "close" | "erase" | "remove" | "tie"}`
  | "comment close"
  | `evidence hold${"" | " standing"}`
  | "factor show"
  | "fetch retry"
  | `group ${"add" | "close" | "confirm" | "join" | "leave" | "remove"}`
  | `held ${"refuse" | "release" | "release always" | "undo"}`
  | `hit ${"alarm" | "alarm end" | "list"}`
  | `${"invite" | "join"}${"" | " accept" | " end"}`
  | `matter ${"acknowledge" | "confirm" | "refuse"}`
  | "news read"
  | "notify unroute"
  | "privacy erase"
  | "reach probe"
  | "recall"
  | "request show"
  | "tag remove"
  | "token remove"
  | `trust ${"accept" | "suspend"}`
  | `user ${"add" | "change" | "end" | "link" | "lock" | "remove" | "reset"}`
  | `whole ${"deny" | "release" | "withdraw"}`;
interface Requests extends Record<UnreadRequest, object> {}

type UnreadQuestion = "enrol" | "login" | "logout" | "own-passphrase" | "passphrase" | "sso-finish";
interface Questions extends Record<UnreadQuestion, object> {}
