package labrpc;

import labrpc.hooks.RemoteService;
import org.jspecify.annotations.Nullable;

/** A handler that runs in another process. */
final class RemoteHandler extends Handler {

  private final String serviceName;
  private final String methodName;
  private final RemoteService.Types types;
  private final RemoteService remote;

  RemoteHandler(
      String serviceName, String methodName, RemoteService.Types types, RemoteService remote) {
    this.serviceName = serviceName;
    this.methodName = methodName;
    this.types = types;
    this.remote = remote;
  }

  @Override
  String name() {
    return serviceName + "." + methodName;
  }

  @Override
  RemoteService.Types types() {
    return types;
  }

  @Override
  byte @Nullable [] handle(byte[] request) throws Exception {
    return remote.handle(methodName, request);
  }
}
