package released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import labkit.FileTree;
import labkit.Lab;
import labkit.solution.KitFiles;
import labkit.solution.SourceFingerprint;

/** Picks the solutions that are worth running. Most releases left most labs' code as it was. */
final class DistinctSolutions {
  private final Set<List<String>> seen = new HashSet<>();

  /**
   * Whether these sources solve the lab, with code that no earlier call has offered for it.
   *
   * @param inputs anything else that the run depends on
   */
  boolean isNew(Lab lab, Path sources, String... inputs) throws IOException {
    List<String> code = new ArrayList<>();
    for (Path file : FileTree.files(sources).stream().sorted().toList()) {
      Path path = sources.relativize(file);
      if (lab.packages().contains(path.getName(0).toString()) && !KitFiles.isKitFile(path)) {
        code.add(path + " " + SourceFingerprint.of(Files.readString(file)));
      }
    }
    boolean solvesLab = code.stream().anyMatch(it -> it.startsWith(lab.testPackage() + "/"));
    code.add(lab.name());
    code.addAll(List.of(inputs));
    return solvesLab && seen.add(code);
  }
}
