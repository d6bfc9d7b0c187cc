package labkit.script;

/** Thrown when a script cannot be read or parsed. The message is one line, meant for the user. */
public final class ScriptException extends Exception {

  private static final long serialVersionUID = 1;

  public ScriptException(String message) {
    super(message);
  }
}
