package labkit.hints;

/**
 * The points that an operation passes, in order. Only a simulation sees the calls within a server.
 */
enum Stage {
  CALLED("call", "the client's call"),
  ARRIVED("request", "the request's arrival"),
  SUBMITTED("submit", "the call to submit()"),
  STARTED("start", "the return from start()"),
  SENT("send", "the entry's first AppendEntries"),
  REPLICATED("majority", "a majority's acknowledgment"),
  APPLIED("apply", "the service's receipt of the entry"),
  EXECUTED("doOp", "the return from doOp()"),
  SUBMIT_RETURNED("submit returns", "the return from submit()"),
  REPLIED("reply", "the server's reply"),
  RETURNED("return", "the return to the client");

  final String label;
  final String text;

  Stage(String label, String text) {
    this.label = label;
    this.text = text;
  }
}
