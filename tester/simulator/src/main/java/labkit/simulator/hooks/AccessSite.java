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

  private static final List<AccessSite> BY_ID = new ArrayList<>();

  /**
   * Registers a copy of this site with the given field, while its class is being rewritten. Returns
   * the ID that the rewritten code passes to the hooks.
   */
  public int register(String field) {
    synchronized (BY_ID) {
      BY_ID.add(new AccessSite(field, file, line, type, method));
      return BY_ID.size() - 1;
    }
  }

  public AccessSite atLine(int otherLine) {
    return new AccessSite(field, file, otherLine, type, method);
  }

  static AccessSite byId(int id) {
    synchronized (BY_ID) {
      return BY_ID.get(id);
    }
  }

  public String place() {
    return file + ":" + line;
  }
}
