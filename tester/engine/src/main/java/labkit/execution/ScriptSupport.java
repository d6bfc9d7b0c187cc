package labkit.execution;

import java.util.Arrays;
import labkit.cluster.raft.RunsScripts;
import labkit.script.Action;
import labkit.script.Grammar;
import labkit.script.Script;
import labkit.script.ScriptException;
import labkit.script.ScriptFile;

/** Works out which actions a lab's test class supports in scripts (scenarios of faults). */
public final class ScriptSupport {

  private ScriptSupport() {}

  /** Checks that a lab's test can run a script, without initializing the solution. */
  public static void requireSupported(ScriptFile file, Class<?> testClass) throws ScriptException {
    if (!testClass.isAnnotationPresent(RunsScripts.class)) {
      throw new ScriptException(testClass.getName() + " does not support scripts");
    }
    Script _ = Script.parse(file, grammarOf(testClass)); // throws for an unsupported action
  }

  public static Grammar grammarOf(Class<?> testClass) {
    return Grammar.of(testClass.getPackageName(), action -> isSupported(action, testClass));
  }

  private static boolean isSupported(Action action, Class<?> testClass) {
    return action instanceof Action.OfNetwork // every lab supports time and network actions
        || Arrays.stream(testClass.getAnnotation(RunsScripts.class).value())
            .anyMatch(actionType -> actionType.isInstance(action));
  }
}
