package semester;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The instructor's exports for Gradescope and PrairieLearn. */
final class Autograders {

  private static final Step<Path> EXPORTS = new Step<>(Autograders::exportBoth);

  private Autograders() {}

  /** Holds a folder and a zip that are named after each host. */
  static Path exports() {
    return EXPORTS.get();
  }

  /** The course's plan, cut down to one test and with the settings that hosts need. */
  static JsonObject plan() {
    JsonObject plan = Instructor.planWithOnly(List.of("TestContractLostPlace4A"));
    plan.addProperty("isolation", "uid");
    plan.addProperty("audit", "none");
    plan.remove("allowed");
    return plan;
  }

  private static Path exportBoth() throws IOException, InterruptedException {
    Path folder = Instructor.newFolder("autograders");
    for (String host : List.of("gradescope", "prairielearn")) {
      export(host, plan(), folder, 600);
    }
    return folder;
  }

  /** Exports to a subfolder that is named after the host, and returns the output. */
  static String export(String host, JsonObject plan, Path folder, int seconds)
      throws IOException, InterruptedException {
    Files.writeString(folder.resolve("plan.json"), plan.toString());
    Files.writeString(folder.resolve("key"), Canaries.KEY);
    return Instructor.run(
        "build/grade export-autograder %1$s '%2$s/%1$s' --plan '%2$s/plan.json' --key '%2$s/key' --time-limit %3$d"
            .formatted(host, folder, seconds));
  }
}
