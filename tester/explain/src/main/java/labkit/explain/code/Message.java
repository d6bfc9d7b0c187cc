package labkit.explain.code;

/** The step that sent a request or built a reply, and the server to which that went. */
record Message(Step step, int to) {}
