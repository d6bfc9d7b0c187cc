package labkit.command;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import labkit.KitJar;

/** How this program starts itself again, as the script {@code lab} starts it. */
final class OwnProcess {

  private OwnProcess() {}

  /** The JVM; a cache of classes fits only the options with which it was recorded. */
  static List<String> jvm() {
    return new ArrayList<>(
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Dstdout.encoding=" + System.getProperty("stdout.encoding"),
            "-Dstderr.encoding=" + System.getProperty("stderr.encoding"),
            "-Xlog:aot=off",
            "-Xlog:cds=off",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Xmx512m"));
  }

  /** The whole command with these words, and more options of the JVM. */
  static List<String> command(List<String> options, List<String> words) {
    List<String> command = jvm();
    command.addAll(options);
    if (KitJar.isInHandout()) {
      command.addAll(List.of("-jar", KitJar.path().toString()));
    } else {
      command.addAll(List.of("-cp", classPath(), LabCommand.class.getName()));
    }
    command.addAll(words);
    return command;
  }

  /** The class path of the kit. */
  static String classPath() {
    return KitJar.classPath().stream()
        .map(Path::toString)
        .collect(Collectors.joining(File.pathSeparator));
  }
}
