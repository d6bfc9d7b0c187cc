package labkit.events;

/**
 * The number by which events know a server. It is composed of the number of its group and its own
 * number there: server 1 of group 2 has the id 201, and reports call it S201. In group 0 the id is
 * the server's number, so server 1 is S1.
 */
public final class ServerId {

  /** How many servers a group can have. */
  public static final int MOST_IN_GROUP = 100;

  /** The highest number of a group. */
  public static final int LAST_GROUP = 1_000_000;

  private ServerId() {}

  public static int of(int group, int number) {
    return group * MOST_IN_GROUP + number;
  }

  /** The group of a server; negative for {@link Caller#TESTER}. */
  public static int groupOf(int id) {
    return Math.floorDiv(id, MOST_IN_GROUP);
  }

  /** The number of a server in its group. */
  public static int numberOf(int id) {
    return Math.floorMod(id, MOST_IN_GROUP);
  }
}
