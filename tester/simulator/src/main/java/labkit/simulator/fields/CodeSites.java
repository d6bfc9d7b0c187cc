package labkit.simulator.fields;

import java.util.ArrayList;
import java.util.List;

/** Numbers the instructions at which {@link labkit.simulator.hooks.PathHooks} are called. */
public final class CodeSites {

  /** The field is the one that the instruction reads; empty if there is none. */
  record Site(StackTraceElement place, String field) {}

  private final List<Site> sites = new ArrayList<>();

  public int add(StackTraceElement place, String field) {
    sites.add(new Site(place, field));
    return sites.size() - 1;
  }

  Site get(int number) {
    return sites.get(number);
  }
}
