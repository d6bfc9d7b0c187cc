package labkit.cluster.raft;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import labkit.script.Action;

/** On a test class whose only test runs the script of the {@link labkit.cluster.RunSettings}. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface RunsScripts {

  /** The groups of actions that it carries out, besides those of time and the network. */
  Class<? extends Action>[] value();
}
