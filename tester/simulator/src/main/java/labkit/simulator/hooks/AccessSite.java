package labkit.simulator.hooks;

import java.util.ArrayList;
import java.util.List;

/**
 * A source location that accesses a variable.
 *
 * @param field the field, such as {@code Raft.log}; empty for an array or collection
 * @param type the internal name of the enclosing class
 */
public record AccessSite(String field, String file, int line, String type, String method) {

  private static final List<AccessSite> ALL = new ArrayList<>();

  /**
   * Registers this site while its class is rewritten, and returns the ID that hooks will receive.
   *
   * @param field the field accessed here, or empty
   */
  public int register(String field) {
    synchronized (ALL) {
      ALL.add(new AccessSite(field, file, line, type, method));
      return ALL.size() - 1;
    }
  }

  public AccessSite atLine(int otherLine) {
    return new AccessSite(field, file, otherLine, type, method);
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
