package mr;

import labrpc.ClientEnd;

/** Runs map and reduce tasks. {@link JobWorker} specifies its behavior. */
public final class Worker implements JobWorker {

  private final ClientEnd coordinator;
  private final Application application;
  private final SharedFolder folder;

  /** See {@link JobWorker.Factory#make}. */
  public Worker(ClientEnd coordinator, Application application, SharedFolder folder) {
    this.coordinator = coordinator;
    this.application = application;
    this.folder = folder;
  }

  @Override
  public void run() throws InterruptedException {
    // Your code here. Call the coordinator like this. The Optional is empty if no reply arrived.
    //   Optional<Coordinator.ExampleReply> reply =
    //       coordinator.call(
    //           "Coordinator.example",
    //           new Coordinator.ExampleArgs(1),
    //           Coordinator.ExampleReply.class);
  }
}
