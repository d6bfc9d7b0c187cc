package labkit.solution;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import labkit.TextFile;

/**
 * Keeps an instructor from running a student's code with access to the key and the grades, which a
 * command that was copied from a page would otherwise do.
 */
final class GradedCode {
  private GradedCode() {}

  /**
   * Throws if the code is in a results folder whose plan needs a sandbox, unless that is waived.
   */
  static void requireConsent(Path code, Map<String, String> variables)
      throws SolutionRejectedException {
    if (!"none".equalsIgnoreCase(variables.get("ISOLATION")) && needsSandbox(code)) {
      throw SolutionRejectedException.usageError(
          code
              + " is a student's code, and make has no sandbox; use build/grade replay, or add ISOLATION=none to run it anyway");
    }
  }

  private static boolean needsSandbox(Path code) {
    try {
      for (Path folder = code.toRealPath(); folder != null; folder = folder.getParent()) {
        if (Files.exists(folder.resolve("grading.json"))
            && Files.exists(folder.resolve("plan.json"))) {
          JsonElement plan = JsonParser.parseString(TextFile.read(folder.resolve("plan.json")));
          return !(plan instanceof JsonObject json
              && new JsonPrimitive("none").equals(json.get("isolation")));
        }
      }
      return false;
    } catch (IOException | JsonParseException _) {
      return true;
    }
  }
}
