package labkit.cluster.raft;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import labkit.script.Action;

/** Marks a test class that can run a scenario script supplied by the user. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface RunsScripts {

  /** The kinds of action that the class supports, besides timing and network actions. */
  Class<? extends Action>[] value();
}
