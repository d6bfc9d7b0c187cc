package labkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Where a handout keeps its plans. The newest is {@code build/plan.json}. A lab or a part that only
 * an earlier plan grades has a copy of that plan, such as {@code build/plans/4.json}.
 */
public final class HandoutPlans {

  private static final String EARLIER = "plans";
  private static final String JSON = ".json";

  private HandoutPlans() {}

  public static Path newest(ProjectLayout handout) {
    return handout.buildFile("plan.json");
  }

  /** The file for a lab such as 4, or a part such as 4A. It need not exist. */
  public static Path earlier(ProjectLayout handout, String labOrPart) {
    return handout.buildFile(EARLIER).resolve(labOrPart + JSON);
  }

  /** The plan that grades the first of these labs or parts that has an earlier one. */
  public static Path of(ProjectLayout handout, String... labsOrParts) {
    for (String each : labsOrParts) {
      if (Files.exists(earlier(handout, each))) {
        return earlier(handout, each);
      }
    }
    return newest(handout);
  }

  /** The newest, followed by the earlier ones from the last lab to the first. */
  public static List<Path> all(ProjectLayout handout) throws IOException {
    List<Path> plans = new ArrayList<>(List.of(newest(handout)));
    if (Files.isDirectory(handout.buildFile(EARLIER))) {
      try (Stream<Path> files = Files.list(handout.buildFile(EARLIER))) {
        files
            .filter(file -> file.toString().endsWith(JSON))
            .sorted(Comparator.reverseOrder())
            .forEach(plans::add);
      }
    }
    return plans;
  }
}
