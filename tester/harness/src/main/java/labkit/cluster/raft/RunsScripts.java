package labkit.cluster.raft;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import labkit.script.Action;
import org.apiguardian.api.API;

/** Marks a test class that can run a scenario script supplied by the user. */
@API(status = MAINTAINED)
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface RunsScripts {

  /** The kinds of action that the class supports, besides timing and network actions. */
  Class<? extends Action>[] value();
}
