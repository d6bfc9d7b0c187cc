package labrpc;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * One incarnation of a server, from {@link Network#addServer} to {@link Network#deleteServer}. A
 * server that restarts under the same name gets a new host, so a call to the old incarnation never
 * reaches the new one.
 */
final class ServerHost {

  private final String name;
  private final Server server;
  private final AtomicInteger rpcs = new AtomicInteger();
  private volatile boolean deleted;

  ServerHost(String name, Server server) {
    this.name = name;
    this.server = server;
  }

  String name() {
    return name;
  }

  Server server() {
    return server;
  }

  /** Permanently marks this host as deleted. */
  void delete() {
    deleted = true;
  }

  boolean isDeleted() {
    return deleted;
  }

  void countRpc() {
    rpcs.incrementAndGet();
  }

  int rpcCount() {
    return rpcs.get();
  }
}
