package labkit.script;

/** Thrown when a script cannot be read or parsed. The message is one line, meant for the user. */
public final class ScriptException extends Exception {

  public ScriptException(String message) {
    super(message);
  }
}
