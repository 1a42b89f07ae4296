/**
 * Every bound of the program that is not a protocol constant, in one place.
 * `bun test/reference.ts` writes the limits in files-and-environment.md from the values and comments here.
 * It leaves out those that `INNER_LIMITS` names there.
 */
export const Limits = {
  // Files and documents
  /** Size of an XML document that is read from a file, a socket or standard input. */
  xmlBytes: 1024 * 1024 * 1024,
  /** Nesting of XML elements. Deeper input is refused, so recursion over a tree is safe. */
  xmlDepth: 512,
  /** Attributes on one XML element. More are refused. */
  xmlAttributes: 4096,
  /** Size of a backup of a cluster's configuration that is unpacked. */
  archiveBytes: 256 * 1024 * 1024,
  /** Size of corosync.conf, and of a file for `muster apply`. */
  configFileBytes: 16 * 1024 * 1024,
  /** Size of a file with a secret that `muster apply` reads. */
  secretFileBytes: 128 * 1024,
  /** Files in the settings of one resource. With more, they are neither compared nor copied. */
  settingsFiles: 10_000,
  /** Size of one of them. A larger one is left out, with a notice. */
  settingsFileBytes: 4 * 1024 * 1024,
  /** Size of all files that one `muster sync` sends to a node. More are refused. */
  syncBytes: 8 * 1024 * 1024,
  /** YAML nodes that the aliases in a file for `muster apply` may expand to. */
  configFileAliases: 100_000,
  /** Errors and warnings that `muster apply` shows for a file. */
  configFileMessages: 50,
  /**
   * Changed resources up to which `muster apply` has their agents check the parameters by default.
   */
  configFileValidations: 20,
  /**
   * Length of an XPath expression, which is what one word of a command line can hold. A longer one
   * is refused with exit code 2.
   */
  xpathCharacters: 128 * 1024,
  /**
   * Operators in an XPath expression, because a chain of them is evaluated by recursion. More are
   * refused with exit code 2.
   */
  xpathOperators: 4_000,
  /**
   * Steps of one XPath evaluation, about a tenth of a second. More are refused with exit code 2.
   */
  xpathSteps: 3_000_000,
  /** Steps that are added to `xpathSteps` for each element of the document. */
  xpathStepsPerElement: 100,
  /**
   * Steps of a compiled pattern (`rsc-pattern`, `target-pattern`, `--pattern`). A longer one is
   * refused.
   */
  patternSteps: 20_000,
  /** Instances of one clone, or replicas of one bundle. With more, none runs. */
  instances: 10_000,
  /** Standard output or error that is kept of one operation. The rest is read and dropped. */
  agentOutputBytes: 10 * 1024 * 1024,
  /** Lines of a service's output in one answer of a node. */
  outputLines: 1_000,
  /** Length of such a line. The rest is left out. */
  outputLineCharacters: 1_000,
  /** Numbered copies of the CIB that a node keeps on disk. */
  cibBackups: 100,
  /** Entries of the fencing history that are kept and shown. */
  fencingHistory: 500,

  // pcs and pcsd
  /**
   * How long pcs waits for a node to finish a reload, which a silent name server can delay. pcs
   * then names that node and fails.
   */
  reloadWaitMs: 60_000,
  /**
   * How long pcs waits for the nodes to use a new key. pcs then warns that the key is not in use.
   */
  newKeyMs: 2_000,
  /** Connections to pcsd. For one more, the client with the most loses its oldest idle one. */
  pcsdConnections: 512,
  /**
   * New connections that wait for their TLS handshake, in all and from one address. More are
   * closed. Addresses are served in turn.
   */
  pcsdArrivals: { all: 2_048, address: 512 },
  /** Request line and headers of a request. More get HTTP status 431. */
  pcsdHeadBytes: 64 * 1024,
  /**
   * Time for a client to send the headers, TLS included. The same applies to the body and to the
   * answer. The connection is then closed.
   */
  pcsdClientMs: 10_000,
  /** For each so many bytes of a body or an answer, `pcsdClientMs` grows by a second. */
  pcsdSlowestBytesPerSecond: 32 * 1024,
  /** Body of a login. A larger one gets HTTP status 413. */
  pcsdLoginBytes: 16 * 1024,
  /** Body of a request by a user without the permission `full`. A larger one gets 413. */
  pcsdMemberBytes: 256 * 1024,
  /** Body of a request by a user with the permission `full`. A larger one gets 413. */
  pcsdBodyBytes: 16 * 1024 * 1024,
  /**
   * Answer of another node's pcsd, or output of a program that pcsd starts. With more, the call
   * fails.
   */
  pcsdAnswerBytes: 256 * 1024 * 1024,
  /** Length of a user's name. With a longer one, the login fails before it reaches PAM. */
  pcsdNameBytes: 256,
  /** Password checks that run at once, and that wait. More get HTTP status 503. */
  pcsdLogins: { running: 8, waiting: 56 },
  /** The share of `pcsdLogins` that one address may take. More get 503. */
  pcsdLoginsOfAddress: { running: 3, waiting: 9 },
  /**
   * Programs that pcsd runs at once for one user, and that wait. One that runs for over 5 s counts
   * as waiting. More get 503.
   */
  pcsdProgramsOfUser: { running: 4, waiting: 124 },
  /**
   * Wrong passwords in a minute from one address, at the page and the API. That address then gets
   * 429 for the rest of the minute.
   */
  pcsdWrongPasswords: 10,
  /** Sessions of the page for one user. One more ends the oldest. */
  pcsdSessionsOfUser: 256,
  /** How long a session lasts when idle, and at most. The page then asks for the password again. */
  pcsdSessionMinutes: { idle: 60, longest: 720 },
  /** Open event streams, in all and of one user. They count among the connections. More get 503. */
  pcsdStreams: { all: 320, user: 256 },
  /**
   * Users for whom pcsd follows the cluster, each with a process. One more replaces a user without
   * an open stream, or gets 503.
   */
  pcsdWatchingUsers: 16,
  /**
   * Events that are kept for one user. A client that resumes from further back gets the whole
   * state.
   */
  pcsdEventCharacters: 1024 * 1024,
  /** Changes whose answers are kept for a retry. One more replaces the oldest. */
  pcsdRetryKeys: 1_000,
  /** Arguments of a command that is sent to the API. More get HTTP status 400. */
  pcsdCommandWords: 2_000,
  /** Events in one answer about the timeline. Older ones are left out, with a remark. */
  pcsdTimelineEvents: 1_000,
  /** Tokens that pcsd keeps. For one more, the user with the most loses the oldest. */
  pcsdTokens: 10_000,
  /** Tasks of API v2 that are kept for one user. One more replaces the oldest. */
  pcsdTasksOfUser: 1_000,
  /** Size of the commands of those tasks together, as JSON. Beyond it, the oldest are forgotten. */
  pcsdTaskCharacters: 2 * 1024 * 1024,

  // The engine
  /** Size of a request on the engine's socket. A larger one is refused. */
  localRequestBytes: 64 * 1024 * 1024,
  /**
   * Bytes of such a request's JSON that are outside strings, which bounds its depth and width. More
   * are refused.
   */
  localStructureBytes: 64 * 1024,
  /** Time to finish sending a request on that socket. */
  localRequestMs: 30_000,
  /** Connections to that socket. For one more, the client with the most loses one. */
  localConnections: 512,
  /**
   * Requests and unread answers that the socket buffers for one user. Beyond it, that user loses a
   * connection.
   */
  localBufferedBytes: 256 * 1024 * 1024,
  /** Time for which requests are served before the ring, timers and agents have their turn. */
  localTurnMs: 5,
  /**
   * Messages of this node that the ring has not yet delivered. From this number on, requests that
   * add one take turns.
   */
  pacedBacklog: 4,
  /** The same number for an update of an attribute, when no other request is waiting. */
  loneBacklog: 32,
  /**
   * The same number from which such requests are refused. It also bounds the changes that wait for
   * the nodes to agree on a CIB.
   */
  backlog: 4096,
  /** Requests of one user that wait for other nodes or for a fencing. More are refused. */
  waitingRequests: 1024,
  /** Requests that wait for a busy DC to be idle. More run into their timeout. */
  idleWaiters: 65_536,
  /**
   * Length of the name of a node, resource, attribute, user or group in a request. A longer one is
   * refused.
   */
  nameCharacters: 1024,
  /** Groups of a caller. More are refused. */
  callerGroups: 8192,
  /** Length of a node attribute's value. A longer one is refused. */
  attributeValueCharacters: 1024 * 1024,
  /** Names and values of all transient node attributes together. More are refused. */
  attributeTableCharacters: 16 * 1024 * 1024,
  /** XML in a change by a user whom ACLs restrict. A larger change is refused. */
  restrictedInputCharacters: 4 * 1024 * 1024,
  /**
   * Steps to work out such a change, or a transaction from a remote node: about a second. More are
   * refused with exit code 2, so send the change in parts.
   */
  changeSteps: 30_000_000,
  /**
   * Time for which such a user's monitor may occupy a fence device, because fencing waits behind
   * it. A longer timeout is cut to this.
   */
  restrictedDeviceMs: 60_000,
  /**
   * How long a tool waits for a fencing beyond its `--timeout`, since devices and delays have times
   * of their own. The fencing goes on.
   */
  fenceOvertimeMs: 3_600_000,
  /**
   * Costly XPath searches of one process that wait for the engine's second thread. More are
   * refused.
   */
  waitingSearches: 64,
  /** Read-only commands, such as `crm_mon -1`, that the engine answers at the same time. Further ones run in their own processes. */
  warmQueries: 4,
  /** The longest command line that the engine answers for a tool. A longer one runs in its own process. */
  warmQueryBytes: 64 * 1024,
  /** The largest CIB for which the engine answers a tool's command line. With a larger one, the tool runs in its own process. */
  warmCibCharacters: 512 * 1024,
  /** The largest result of `muster check` that is given to the other nodes. */
  checkResultCharacters: 4 * 1024 * 1024,
  /**
   * Pause for a user's costly searches after one that used up its steps. It does not apply to root
   * and hacluster.
   */
  searchRestMs: 1_000,
  /**
   * Lines a minute that the engine logs about refused requests, and as many about dropped messages.
   */
  complaintsPerMinute: 30,
  /**
   * Time for the name service to tell a user's groups. The caller then counts as a user whom no ACL
   * names.
   */
  nameServiceMs: 5_000,
  /** How long the engine remembers a user's groups. */
  accountKeptMs: 250,

  // Remote nodes
  /**
   * Open requests and watches of one remote node's tools: so many for root and hacluster, and as
   * many for other users. More are refused. Of the sessions of Pacemaker's tools, the user with the
   * most loses one.
   */
  remoteRequests: 512,
  /** Changes in one transaction of Pacemaker's tools on a remote node. More are refused. */
  transactionSteps: 32,
  /**
   * Connections to a remote node that have not shown the key. For one more, the address with the
   * most loses its oldest.
   */
  remoteStrangers: 128,
  /**
   * Time to show the key, within 256 KiB. It is as long as Pacemaker's, whose controller may be
   * late and never repeats a failed handshake.
   */
  remoteGreetingMs: 10_000,
  /** Connections to a remote node that have shown the key. More are refused. */
  remotePeers: 32,
  /** How long such a connection may stay without becoming the connection host. */
  remoteBystanderMs: 120_000,
  /** Resources that are registered with a remote node. More are refused. */
  remoteResources: 65_536,
  /**
   * Size of one message to or from a remote node. With a larger one, the request fails with exit
   * code 65.
   */
  remoteFrameBytes: 64 * 1024 * 1024,
  /** Size up to which a tool's request or answer does not count towards the next two limits. */
  remoteSmallCharacters: 16 * 1024,
  /**
   * Answers and watches that are sent to a remote node before it must confirm that it has read
   * them.
   */
  remoteWindowCharacters: 1024 * 1024,
  /**
   * Answers and lines of watches that wait for that confirmation, and waiting requests of users
   * other than root. More are refused; a watch later gets the whole CIB.
   */
  remoteBufferedCharacters: {
    answers: 128 * 1024 * 1024,
    lines: 16 * 1024 * 1024,
    requests: 8 * 1024 * 1024,
  },
  /**
   * What the other end of a remote node's connection may leave unread. The connection then ends.
   */
  remoteUnreadBytes: 128 * 1024 * 1024,

  // The ring
  /**
   * Connections to the ring's socket. Users who may only read get half of them. More are refused.
   */
  ringClients: 256,
  /** Size of a request on that socket. A larger one is refused. */
  ringRequestBytes: 128 * 1024,
  /** Length of a text in such a request, which is Corosync's limit for a cmap value. */
  ringValueChars: 16 * 1024,
  /** Requests that one client may send without waiting for an answer. More are refused. */
  ringRequestsAtOnce: 64,
  /**
   * Time in each second that the ring spends on users who may only read. They are then refused
   * until the next second.
   */
  ringReaderMs: 100,
  /** What a client may leave unread, by its right. It is then disconnected. */
  ringUnreadBytes: { manage: 64 * 1024 * 1024, read: 4 * 1024 * 1024 },
  /** All keys that users have added to the ring's map, with their values. More are refused. */
  ringUserKeyChars: 1024 * 1024,
  /** Reloads of corosync.conf that wait for their turn. More are refused. */
  ringReloads: 64,
  /**
   * Connections of Corosync's libraries. Users who may only read get half of them. More are
   * refused.
   */
  libraryClients: 128,
  /** What such a client may leave unread. It is then disconnected. */
  libraryUnreadBytes: 64 * 1024 * 1024,
  /** Open iterations of one such client, and its trackers of the map. More are refused. */
  libraryHandles: 64,

  // The quorum device
  /**
   * Size of a message between corosync-qdevice and corosync-qnetd. A larger or malformed one is
   * logged, and ends the connection.
   */
  qdeviceMessageBytes: 32 * 1024,
  /** What either daemon may leave unread. The connection then ends. */
  qdeviceUnsentBytes: 256 * 1024,
  /**
   * Polls of corosync-qdevice that the ring has not answered. The node then disconnects from the
   * arbitrator.
   */
  qdevicePolls: 32,
  /** Size of a certificate, a certificate request or a PKCS #12 file. A larger one is refused. */
  qdeviceCertificateBytes: 64 * 1024,
  /** Tools that are connected to either daemon. More are disconnected. */
  qdeviceToolConnections: 16,
  /** How long pcs waits for a new or changed quorum device to vote. */
  qdeviceVoteWaitMs: 30_000,
  /**
   * Nodes that corosync-qnetd serves, unless its option `-m` says otherwise. More are disconnected.
   */
  qnetdClients: 8_192,
  /** Nodes of one cluster that it serves. More are refused. */
  qnetdClusterNodes: 128,
  /** Connections to it that are in their handshake. One more closes the oldest. */
  qnetdHandshakes: 1_024,
  /** Time for that handshake, TLS included. */
  qnetdHandshakeMs: 30_000,
} as const;
