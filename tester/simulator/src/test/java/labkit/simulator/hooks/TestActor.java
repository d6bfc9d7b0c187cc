package labkit.simulator.hooks;

import java.util.OptionalInt;

/** A fake thread. */
public record TestActor(int number, OptionalInt server) implements Actor {

  TestActor(int number) {
    this(number, OptionalInt.empty());
  }

  @Override
  public String name() {
    return "thread";
  }

  @Override
  public long nanosSinceStart() {
    return 0;
  }
}
