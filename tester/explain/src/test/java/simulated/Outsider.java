package simulated;

/** Stands for the kit, which compares a solution's objects during some of the solution's calls. */
final class Outsider {

  private Outsider() {}

  static int countEqual(Object first, Object second) {
    return first.equals(second) ? 1 : 0;
  }

  static int failAfter(int peer, int millis) throws InterruptedException {
    Thread.sleep(millis);
    throw new IllegalStateException("cannot reach " + peer);
  }
}
