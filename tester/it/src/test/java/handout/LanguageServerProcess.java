package handout;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import labkit.runner.ChildProcess;
import org.eclipse.lsp4j.ClientCapabilities;
import org.eclipse.lsp4j.ExecuteCommandParams;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.InitializedParams;
import org.eclipse.lsp4j.MessageActionItem;
import org.eclipse.lsp4j.MessageParams;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.RegistrationParams;
import org.eclipse.lsp4j.ShowMessageRequestParams;
import org.eclipse.lsp4j.jsonrpc.Launcher;
import org.eclipse.lsp4j.jsonrpc.services.JsonNotification;
import org.eclipse.lsp4j.jsonrpc.services.JsonRequest;
import org.eclipse.lsp4j.services.LanguageClient;
import org.eclipse.lsp4j.services.LanguageServer;

/** Starts the Eclipse Java language server and talks to it as VS Code does. */
final class LanguageServerProcess implements LanguageClient, AutoCloseable {

  private final Process process;
  private final JavaLanguageServer server;
  private final CompletableFuture<Void> ready = new CompletableFuture<>();

  private final Path log;

  /** Adds the request that VS Code sends to build all projects. */
  interface JavaLanguageServer extends LanguageServer {
    @JsonRequest("java/buildWorkspace")
    CompletableFuture<Object> buildWorkspace(boolean fromScratch);
  }

  /** A status notification from the server. */
  record Status(String type, String message) {}

  /**
   * Opens a project, and waits until it is imported.
   *
   * @param home where the server is installed
   * @param settings the editor's settings
   */
  LanguageServerProcess(Path home, Path project, Map<String, Object> settings) throws IOException {
    Path workspace = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "workspace-");
    log = workspace.resolve(".metadata/.log");
    ProcessBuilder command =
        ChildProcess.of(
                List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-Declipse.application=org.eclipse.jdt.ls.core.id1",
                    "-Declipse.product=org.eclipse.jdt.ls.core.product",
                    "-Dosgi.bundles.defaultStartLevel=4",
                    "-jar",
                    launcher(home).toString(),
                    "-configuration",
                    home.resolve("config_linux").toString(),
                    "-data",
                    workspace.toString()))
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    command.environment().put("XDG_CACHE_HOME", cacheIn(workspace).toString());
    process = command.start();
    process
        .onExit()
        .thenRun(() -> ready.completeExceptionally(new IOException("the server has exited")));
    var launcher =
        Launcher.createLauncher(
            this, JavaLanguageServer.class, process.getInputStream(), process.getOutputStream());
    launcher.startListening();
    server = launcher.getRemoteProxy();
    String folder = project.toUri().toString();
    InitializeParams parameters = new InitializeParams();
    parameters.setCapabilities(new ClientCapabilities());
    parameters.setInitializationOptions(
        Map.of("settings", settings, "workspaceFolders", List.of(folder)));
    server.initialize(parameters).join();
    server.initialized(new InitializedParams());
    ready.join();
  }

  /** Without a cached list of Gradle's versions, the server would download one as it starts. */
  private static Path cacheIn(Path workspace) throws IOException {
    Path cache = workspace.resolve(".cache");
    Path gradle = Files.createDirectories(cache.resolve("tooling/gradle"));
    Files.writeString(gradle.resolve("versions.json"), "[]");
    return cache;
  }

  private static Path launcher(Path home) throws IOException {
    try (DirectoryStream<Path> found =
        Files.newDirectoryStream(home.resolve("plugins"), "org.eclipse.equinox.launcher_*.jar")) {
      return found.iterator().next();
    }
  }

  /**
   * Compiles all projects, and returns the errors in their import, sources and poms. They are read
   * from the server's log, because its diagnostics come with no sign that the last one has arrived.
   */
  List<String> errors() throws IOException {
    server.buildWorkspace(false).join();
    return Files.readAllLines(log).stream()
        .filter(line -> line.startsWith(" message: ") || line.contains("Failed to import"))
        .distinct()
        .toList();
  }

  /** Executes one of the server's commands. */
  Object execute(String command, Object... arguments) {
    return server
        .getWorkspaceService()
        .executeCommand(new ExecuteCommandParams(command, List.of(arguments)))
        .join();
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }

  // ---- Messages from the server

  @JsonNotification("language/status")
  public void status(Status status) {
    if (status.type().equals("ServiceReady")) {
      ready.complete(null);
    }
  }

  @Override
  public CompletableFuture<Void> registerCapability(RegistrationParams parameters) {
    return completedFuture(null);
  }

  @Override
  public CompletableFuture<MessageActionItem> showMessageRequest(
      ShowMessageRequestParams parameters) {
    return completedFuture(null);
  }

  @Override
  public void telemetryEvent(Object event) {}

  @Override
  public void publishDiagnostics(PublishDiagnosticsParams diagnostics) {}

  @Override
  public void showMessage(MessageParams message) {}

  @Override
  public void logMessage(MessageParams message) {}
}
