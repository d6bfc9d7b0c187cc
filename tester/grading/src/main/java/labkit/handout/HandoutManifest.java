package labkit.handout;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.TextFile;
import labkit.UsageException;
import labkit.files.FileTree;
import org.jspecify.annotations.Nullable;

/**
 * What earlier handouts have put in a {@link StudentRepository}. It is committed there, so that any
 * clone can be updated.
 *
 * @param plan the path of the plan that the last handout followed, if any; the default for the next
 * @param parts the labs that it was made for, likewise
 * @param labs every lab that students have been given
 * @param packages every package that they have been given, as skeletons or precompiled
 * @param files the files that an update may replace or delete
 */
record HandoutManifest(
    @Nullable String plan,
    List<String> parts,
    List<String> labs,
    List<String> packages,
    List<String> files) {

  static final String PATH = "build/handout.json";
  static final HandoutManifest EMPTY =
      new HandoutManifest(null, List.of(), List.of(), List.of(), List.of());

  private static final Gson GSON = new GsonBuilder().setPrettyPrinting().create();

  HandoutManifest {
    parts = List.copyOf(parts);
    labs = List.copyOf(labs);
    packages = List.copyOf(packages);
    files = List.copyOf(files);
  }

  static HandoutManifest readFrom(Path folder) throws IOException {
    Path file = folder.resolve(PATH);
    String text = TextFile.read(file);
    try {
      HandoutManifest manifest = GSON.fromJson(text, HandoutManifest.class);
      if (manifest == null || manifest.parts.isEmpty()) {
        throw new JsonParseException("no labs");
      }
      return manifest;
    } catch (RuntimeException _) { // what Gson throws if the constructor rejects a missing list
      throw new UsageException("REPO: %s is damaged; restore an earlier version".formatted(file));
    }
  }

  void writeTo(Path folder) throws IOException {
    Files.writeString(FileTree.withParents(folder.resolve(PATH)), GSON.toJson(this) + "\n");
  }
}
