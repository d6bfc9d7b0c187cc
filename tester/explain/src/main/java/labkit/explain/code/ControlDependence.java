package labkit.explain.code;

import java.util.BitSet;
import java.util.List;

/**
 * Works out which branches decide whether a site runs. A site depends on one way out of a branch if
 * that way always leads to it, but the branch does not (Ferrante, Ottenstein and Warren, 1987).
 */
final class ControlDependence {

  private ControlDependence() {}

  static void addGuards(Method method) {
    BitSet[] inevitable = postDominators(method.sites);
    for (Site branch : method.sites) {
      for (Site.Edge edge : branch.isBranch() ? branch.exits : List.<Site.Edge>of()) {
        inevitable[edge.to().index].stream()
            .filter(index -> index == branch.index || !inevitable[branch.index].get(index))
            .forEach(index -> method.sites.get(index).guards.add(edge));
      }
    }
  }

  /** By site, the sites that every path from it to the method's end passes through. */
  private static BitSet[] postDominators(List<Site> sites) {
    BitSet ends = ends(sites);
    BitSet[] sets = new BitSet[sites.size()];
    for (Site site : sites) {
      sets[site.index] = new BitSet();
      sets[site.index].set(0, sites.size());
    }
    for (boolean hasChanged = true; hasChanged; ) {
      hasChanged = false;
      for (Site site : sites.reversed()) {
        BitSet common = ends.get(site.index) ? new BitSet() : (BitSet) sets[site.index].clone();
        site.exits.forEach(edge -> common.and(sets[edge.to().index]));
        common.set(site.index);
        hasChanged |= !common.equals(sets[site.index]);
        sets[site.index] = common;
      }
    }
    return sets;
  }

  /** The sites that return or throw. An endless loop is taken to end after each iteration. */
  private static BitSet ends(List<Site> sites) {
    BitSet ends = new BitSet();
    sites.stream().filter(site -> site.exits.isEmpty()).forEach(site -> ends.set(site.index));
    BitSet canEnd = (BitSet) ends.clone();
    for (int before = -1; before != canEnd.cardinality(); ) {
      before = canEnd.cardinality();
      sites.reversed().stream()
          .filter(site -> site.exits.stream().anyMatch(edge -> canEnd.get(edge.to().index)))
          .forEach(site -> canEnd.set(site.index));
    }
    sites.stream()
        .filter(site -> !canEnd.get(site.index))
        .filter(site -> site.exits.stream().anyMatch(edge -> edge.to().index <= site.index))
        .forEach(site -> ends.set(site.index));
    return ends;
  }
}
