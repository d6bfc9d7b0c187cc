package labkit.simulator.hooks;

import java.util.OptionalInt;

/** A fake thread. */
public record FakeThread(int number, OptionalInt server) implements ThreadDescriptor {

  FakeThread(int number) {
    this(number, OptionalInt.empty());
  }

  @Override
  public String name() {
    return "thread";
  }

  @Override
  public long nanosSinceRunStart() {
    return 0;
  }
}
