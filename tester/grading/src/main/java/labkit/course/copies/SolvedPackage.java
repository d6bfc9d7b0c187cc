package labkit.course.copies;

import java.util.Set;

/**
 * One package's code, as the fingerprints of its files.
 *
 * @param kitSolution where the kit has published it: a path, or an earlier commit. Empty for a
 *     student's own code.
 */
record SolvedPackage(String kitSolution, String name, Set<String> fingerprints) {}
