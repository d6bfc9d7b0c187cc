package labkit;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Recognizes a student's code in a results folder, where it is next to the key and the grades. */
public final class GradedCode {
  private GradedCode() {}

  /** Whether this path is in a results folder whose plan asks for a sandbox. */
  public static boolean needsSandbox(Path code) {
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
