package labkit.simulator.hooks;

import java.util.ArrayList;
import java.util.List;

/**
 * A place in the code under test that accesses a variable.
 *
 * @param what the field, such as {@code Raft.log}; empty if it is no field
 * @param file its source file
 * @param type the class, by its name in the class file
 */
public record AccessSite(String what, String file, int line, String type, String method) {

  private static final List<AccessSite> ALL = new ArrayList<>();

  /**
   * Registers this place when its class is rewritten; returns the number by which it is known.
   *
   * @param field that is accessed here; empty if it is no field
   */
  public int register(String field) {
    synchronized (ALL) {
      ALL.add(new AccessSite(field, file, line, type, method));
      return ALL.size() - 1;
    }
  }

  public AccessSite atLine(int otherLine) {
    return new AccessSite(what, file, otherLine, type, method);
  }

  static AccessSite of(int number) {
    synchronized (ALL) {
      return ALL.get(number);
    }
  }

  public String place() {
    return file + ":" + line;
  }
}
