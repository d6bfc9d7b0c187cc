package simulated;

/** Stands for the kit, which compares a solution's objects during some of the solution's calls. */
final class Outsider {

  private Outsider() {}

  static int countEqual(Object first, Object second) {
    return first.equals(second) ? 1 : 0;
  }
}
