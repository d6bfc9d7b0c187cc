package labkit.script;

/** A script cannot be run; the message says in one line why, and in which line of it. */
public final class ScriptException extends Exception {

  private static final long serialVersionUID = 1;

  public ScriptException(String message) {
    super(message);
  }
}
