package labkit.handout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.KitJar;
import labkit.KitModule;
import labkit.ProjectLayout;
import labkit.files.Sha256;
import labkit.files.TesterSources;
import labkit.packaging.Archive;
import labkit.packaging.ThirdPartyNotices;
import labkit.solution.KitFiles;
import org.apache.commons.lang3.StringUtils;

/** The {@code lib} folder of the students' starter project: the kit, its sources and libraries. */
final class HandoutLibraries {

  /**
   * The libraries that students' runs need, with their Maven groups. The group cannot be read from
   * a jar's path, because the local repository may be any folder.
   */
  private static final Map<String, String> GROUP_BY_ARTIFACT =
      Map.ofEntries(
          entry("apiguardian-api", "org.apiguardian"),
          entry("asm", "org.ow2.asm"),
          entry("asm-commons", "org.ow2.asm"),
          entry("asm-tree", "org.ow2.asm"),
          entry("commons-compress", "org.apache.commons"),
          entry("commons-io", "commons-io"),
          entry("commons-lang3", "org.apache.commons"),
          entry("commons-text", "org.apache.commons"),
          entry("gson", "com.google.code.gson"),
          entry("jackson-core", "tools.jackson.core"),
          entry("jspecify", "org.jspecify"),
          entry("junit-jupiter", "org.junit.jupiter"),
          entry("junit-jupiter-api", "org.junit.jupiter"),
          entry("junit-jupiter-engine", "org.junit.jupiter"),
          entry("junit-jupiter-params", "org.junit.jupiter"),
          entry("junit-platform-commons", "org.junit.platform"),
          entry("junit-platform-engine", "org.junit.platform"),
          entry("junit-platform-launcher", "org.junit.platform"),
          entry("opentest4j", "org.opentest4j"),
          entry("org.jacoco.core", "org.jacoco"),
          entry("org.jacoco.report", "org.jacoco"),
          entry("picocli", "info.picocli"));

  /** The libraries that the contracts and the labs' tests import, with their Maven scopes. */
  private static final Map<String, String> SCOPE_BY_ARTIFACT =
      Map.of(
          "apiguardian-api", "provided",
          "jspecify", "provided",
          "commons-lang3", "test",
          "junit-jupiter", "test",
          "junit-platform-launcher", "test");

  /** Maven has deprecated dependencies on a plain file, so the handout has a small repository. */
  private static final String REPOSITORY = "build/repository/raftlab";

  private static final int VERSION_LENGTH = 12;

  private static final Set<KitModule> API_MODULES =
      EnumSet.of(
          KitModule.API,
          KitModule.CORE,
          KitModule.CHECKER,
          KitModule.SIMULATOR,
          KitModule.HARNESS,
          KitModule.JUNIT);

  /**
   * VS Code finds the API's sources inside its jar. They have their own folder, where javac does
   * not look for them.
   */
  private static final String API_SOURCES = "api-sources/";

  private static final Pattern PUBLIC_API = Pattern.compile("@API\\(status = (STABLE|MAINTAINED)");

  /** The packages that students do not get. No other package depends on them. */
  private static final List<String> FOR_INSTRUCTORS = List.of("labkit/course/", "labkit/handout/");

  private final ProjectLayout project;
  private final Path folder;
  private final Predicate<Path> isPublishedScript;
  private final List<Path> libraries;

  /** The versions of the artifacts in {@link #REPOSITORY}. */
  private final Map<String, String> versionByArtifact = new TreeMap<>();

  /** The kit's jar will include only the published scripts. */
  HandoutLibraries(ProjectLayout project, Path folder, Predicate<Path> isPublishedScript)
      throws IOException {
    this.project = project;
    this.folder = folder;
    this.isPublishedScript = isPublishedScript;
    libraries =
        KitJar.classPath().stream()
            .filter(it -> GROUP_BY_ARTIFACT.containsKey(artifact(it)))
            .toList();
    if (libraries.size() != GROUP_BY_ARTIFACT.size()) {
      throw new IllegalStateException(
          "some libraries are missing from the class path; found only: " + libraries);
    }
  }

  /** In a Maven repository, a jar's path ends in {@code artifact/version/name.jar}. */
  private static String artifact(Path jar) {
    int depth = jar.getNameCount();
    return depth < 3 ? "" : jar.getName(depth - 3).toString();
  }

  /**
   * Writes the jars, and their third-party notices beside the folder. Each package that students
   * receive precompiled has a jar in {@code suppliedJars}.
   */
  void write(Path suppliedJars, Set<String> precompiled) throws IOException {
    Files.createDirectories(folder);
    for (Path library : libraries) {
      Files.copy(library, folder.resolve(library.getFileName()));
    }
    ThirdPartyNotices.write(libraries, folder.resolve(".."));
    Path hooks = KitJar.path().resolveSibling("hooks.jar");
    Archive.write(folder.resolve("hooks.jar"), Archive.read(hooks, _ -> true));
    Map<String, byte[]> sources = readSources();
    Archive.write(folder.resolve("kit-sources.jar"), sources);
    writeKit();
    writeApi(sources);
    for (String name : precompiled) {
      Path jar = suppliedJars.resolve(project.givenJar(name).getFileName());
      Files.copy(jar, folder.resolve(jar.getFileName()));
      Files.copy(jar, addToRepository(name, Archive.read(jar, _ -> true)));
    }
  }

  /** Writes the kit's jar for students; {@code java -jar} finds the libraries by its manifest. */
  private void writeKit() throws IOException {
    Map<String, byte[]> entries = Archive.read(KitJar.path(), this::isForStudents);
    Manifest manifest = new Manifest(new ByteArrayInputStream(entries.get(JarFile.MANIFEST_NAME)));
    String names =
        libraries.stream()
            .map(library -> library.getFileName().toString())
            .collect(Collectors.joining(" "));
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, names);
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    manifest.write(text);
    entries.put(JarFile.MANIFEST_NAME, text.toByteArray());
    Archive.write(folder.resolve("kit.jar"), entries);
  }

  /**
   * Writes what editors and Maven compile against. With kit.jar, javac would follow its manifest,
   * and accept code that uses Gson or Commons although the grader refuses it.
   */
  private void writeApi(Map<String, byte[]> sources) throws IOException {
    Map<String, byte[]> entries =
        Archive.read(
            KitJar.path(),
            name -> name.endsWith(".class") && API_MODULES.contains(KitModule.ofEntry(name)));
    sources.forEach((name, bytes) -> {
      if (!name.startsWith("labkit/") || PUBLIC_API.matcher(new String(bytes, UTF_8)).find()) {
        entries.put(API_SOURCES + name, bytes);
      }
    });
    Archive.write(addToRepository("api", entries), entries);
  }

  /**
   * Writes an artifact's pom, and returns where its jar goes. The version is a hash, because Maven
   * keeps a copy of each version and never looks again.
   */
  private Path addToRepository(String artifact, Map<String, byte[]> entries) throws IOException {
    Sha256 hash = new Sha256();
    new TreeMap<>(entries).forEach(hash::addFile);
    String version = hash.hex().substring(0, VERSION_LENGTH);
    Path directory =
        Files.createDirectories(folder.resolveSibling(REPOSITORY).resolve(artifact, version));
    String name = artifact + "-" + version;
    Files.writeString(
        directory.resolve(name + ".pom"),
        """
        <project>
          <modelVersion>4.0.0</modelVersion>
          <groupId>raftlab</groupId>
          <artifactId>%s</artifactId>
          <version>%s</version>
        </project>
        """
            .formatted(artifact, version));
    versionByArtifact.put(artifact, version);
    return directory.resolve(name + ".jar");
  }

  private boolean isForStudents(String name) {
    if (name.startsWith("scripts/")) {
      return isPublishedScript.test(Path.of(StringUtils.substringAfter(name, "/")));
    }
    return FOR_INSTRUCTORS.stream().noneMatch(name::startsWith);
  }

  private Map<String, byte[]> readSources() throws IOException {
    Map<String, byte[]> entries = new TreeMap<>();
    for (Path root : TesterSources.roots()) {
      addSources(root, _ -> true, entries);
    }
    addSources(project.mainSources(), KitFiles::isContract, entries); // what students code against
    return entries;
  }

  private void addSources(Path root, Predicate<Path> isWanted, Map<String, byte[]> entries)
      throws IOException {
    for (Path file : SourceFiles.in(root)) {
      Path path = root.relativize(file);
      String name = Archive.entryName(root, file);
      if (isWanted.test(path) && isForStudents(name)) {
        entries.put(name, Files.readAllBytes(file));
      }
    }
  }

  /** The parent pom's dependencies. The libraries have the same versions as those in lib. */
  String dependencies() {
    StringBuilder xml = new StringBuilder();
    for (Path jar : libraries) {
      String scope = SCOPE_BY_ARTIFACT.get(artifact(jar));
      if (scope != null) {
        String version = jar.getName(jar.getNameCount() - 2).toString();
        xml.append(dependency(group(jar), artifact(jar), version, scope));
      }
    }
    versionByArtifact.forEach(
        (artifact, version) -> xml.append(dependency("raftlab", artifact, version, "provided")));
    return xml.toString();
  }

  static String group(Path jar) {
    return Objects.requireNonNull(GROUP_BY_ARTIFACT.get(artifact(jar)));
  }

  private static String dependency(String group, String artifact, String version, String scope) {
    return """
        <dependency>
          <groupId>%s</groupId>
          <artifactId>%s</artifactId>
          <version>%s</version>
          <scope>%s</scope>
        </dependency>
    """
        .formatted(group, artifact, version, scope);
  }
}
