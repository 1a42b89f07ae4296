/** Every bound of the program that is not a protocol constant, in one place. */
export const Limits = {
  /** Largest XML document read from a file, a socket or standard input. */
  xmlBytes: 1024 * 1024 * 1024,
  /** Largest archive of a cluster's configuration that is unpacked. */
  archiveBytes: 256 * 1024 * 1024,
  /** Largest file for `muster apply`, and the largest file with a secret that it names. */
  configFileBytes: 16 * 1024 * 1024,
  secretFileBytes: 128 * 1024,
  /** Nodes that the aliases of such a file may expand to. */
  configFileAliases: 100_000,
  /** Errors and warnings that are shown for it. */
  configFileMessages: 50,
  /** Changed resources up to which their agents check the parameters without being asked to. */
  configFileValidations: 20,
  /** Deepest nesting of elements; deeper input is refused, so recursion over a tree is safe. */
  xmlDepth: 512,
  /** Largest number of attributes on one element. */
  xmlAttributes: 4096,
  /** Length of an XPath expression: what one word of a command line can hold. */
  xpathCharacters: 128 * 1024,
  /** Operators in an XPath expression; a chain of them is evaluated by recursion. */
  xpathOperators: 4_000,
  /** Steps of one XPath evaluation, about a tenth of a second… */
  xpathSteps: 3_000_000,
  /** …and this many more for each element of the document. */
  xpathStepsPerElement: 100,
  /** How long pcs waits for a member to finish a reload; a silent name server holds one up. */
  reloadWaitMs: 60_000,
  /** How long pcs waits for the members to take a new key into use. */
  newKeyMs: 2_000,
  /** Connections to pcsd; one more closes an idle one of the client that holds the most. */
  pcsdConnections: 512,
  /** New connections to pcsd that wait for their turn to shake hands. */
  pcsdArrivals: { all: 2_048, address: 512 },
  /** Request line and headers of a request to pcsd. */
  pcsdHeadBytes: 64 * 1024,
  /** Time for a client of pcsd to send the head, TLS included; the same for the body and the answer… */
  pcsdClientMs: 10_000,
  /** …and a second more for each so many bytes of them. */
  pcsdSlowestBytesPerSecond: 32 * 1024,
  /** Body of a log-in. */
  pcsdLoginBytes: 16 * 1024,
  /** Body of a request by a user without the permission "full". */
  pcsdMemberBytes: 256 * 1024,
  /** Body of a request by a user with it, who sends files. */
  pcsdBodyBytes: 16 * 1024 * 1024,
  /** Answer of another node's pcsd, and output of a program that pcsd starts. */
  pcsdAnswerBytes: 256 * 1024 * 1024,
  /** A user's name; longer ones never reach PAM. */
  pcsdNameBytes: 256,
  /** Password checks that run at a time, and that wait. */
  pcsdLogins: { running: 8, waiting: 56 },
  /** The part of them that one address may take. */
  pcsdLoginsOfAddress: { running: 3, waiting: 9 },
  /** Programs that pcsd runs at a time for one user, and that wait. */
  pcsdProgramsOfUser: { running: 4, waiting: 124 },
  /** Wrong passwords in a minute from one address, at the page and the API. */
  pcsdWrongPasswords: 10,
  /** Sessions of the page for one user; one more ends the oldest. */
  pcsdSessionsOfUser: 256,
  /** How long a session lasts unused, and at most. */
  pcsdSessionMinutes: { idle: 60, longest: 720 },
  /** Open event streams; they count among the connections. */
  pcsdStreams: { all: 320, user: 256 },
  /** Users for whom pcsd follows the cluster, each with a process. */
  pcsdWatchingUsers: 16,
  /** Events kept for one user's clients to resume from. */
  pcsdEventCharacters: 1024 * 1024,
  /** Changes whose answers are kept for a retry. */
  pcsdRetryKeys: 1_000,
  /** Arguments of a command sent to the API. */
  pcsdCommandWords: 2_000,
  /** Events in one answer about the timeline. */
  pcsdTimelineEvents: 1_000,
  /** Tokens that pcsd keeps; one more ends the oldest of the user who has the most. */
  pcsdTokens: 10_000,
  /** Tasks of API v2 kept for one user; one more forgets the oldest. */
  pcsdTasksOfUser: 1_000,
  /** The same for their commands together, as JSON. */
  pcsdTaskCharacters: 2 * 1024 * 1024,
  /** Instances of one clone, replicas of one bundle: more are refused by name. */
  instances: 10_000,
  /** Steps of a compiled pattern (rsc-pattern, target-pattern, `--pattern`): longer ones are refused. */
  patternSteps: 20_000,
  /** Largest request on the local socket. */
  localRequestBytes: 64 * 1024 * 1024,
  /** Bytes of a local request's JSON that are outside strings; this bounds its depth and width. */
  localStructureBytes: 64 * 1024,
  /** Time to finish a request on the local socket that was begun. */
  localRequestMs: 30_000,
  /** Connections to the local socket; one more closes one of the client that holds most. */
  localConnections: 512,
  /** What the local socket holds for one user, of requests and of answers that are not read. */
  localBufferedBytes: 256 * 1024 * 1024,
  /** Time for which local requests are served before the ring, timers and agents have their turn. */
  localTurnMs: 5,
  /** A node's messages on their way round the ring from which local requests that add one wait. */
  pacedBacklog: 4,
  /** The same for an update of an attribute that nobody waits behind. */
  loneBacklog: 32,
  /** The same, from which requests are refused; also clients' changes that wait for an agreement. */
  backlog: 4096,
  /** Requests of one user that wait for other nodes or for fencing. */
  waitingRequests: 1024,
  /** Requests that a busy DC keeps for when it is idle; it does not hear of tools that gave up. */
  idleWaiters: 65_536,
  /** Open requests and watches of the tools of one remote node: root's, and as many of members. */
  remoteRequests: 512,
  /** Changes in one transaction of Pacemaker's tools on a remote node. */
  transactionSteps: 32,
  /** Connections to a remote node that have not shown the key; the address with most loses one. */
  remoteStrangers: 128,
  /** As Pacemaker's daemon: its controller may be late, and never repeats a handshake that failed. */
  remoteGreetingMs: 10_000,
  /** Connections to a remote node that have shown it. */
  remotePeers: 32,
  /** Time for which one of them may stay without driving the node. */
  remoteBystanderMs: 120_000,
  /** Resources that are registered with a remote node. */
  remoteResources: 65_536,
  /** One message to or from a remote node. */
  remoteFrameBytes: 64 * 1024 * 1024,
  /** A request or answer of a remote node's tool that never waits for the connection. */
  remoteSmallCharacters: 16 * 1024,
  /** What else is sent to its tools before the node must confirm that it has read it. */
  remoteWindowCharacters: 1024 * 1024,
  /** What may wait for that: answers, lines of watches; and the other way, members' requests. */
  remoteBufferedCharacters: {
    answers: 128 * 1024 * 1024,
    lines: 16 * 1024 * 1024,
    requests: 8 * 1024 * 1024,
  },
  /** The other end of a remote node's connection is cut off when this much waits for it. */
  remoteUnreadBytes: 128 * 1024 * 1024,
  /** Name of a node, resource, attribute, user or group in a request. */
  nameCharacters: 1024,
  /** Groups of a caller. */
  callerGroups: 8192,
  /** Value of one node attribute. */
  attributeValueCharacters: 1024 * 1024,
  /** Names and values of all transient node attributes together. */
  attributeTableCharacters: 16 * 1024 * 1024,
  /** XML in a change by a user whom ACLs restrict. */
  restrictedInputCharacters: 4 * 1024 * 1024,
  /** Steps to work out such a change, or a remote tool's transaction: about a second. */
  changeSteps: 30_000_000,
  /** Time for which such a user's monitor may occupy a fence device: fencing waits behind it. */
  restrictedDeviceMs: 60_000,
  /** A tool's wait for fencing beyond its own timeout: devices and levels have theirs, and delays. */
  fenceOvertimeMs: 3_600_000,
  /** Costly XPath searches of one process that wait for the engine's second thread. */
  waitingSearches: 64,
  /** Pause for a user's costly searches after one that used up its steps; none for root and hacluster. */
  searchRestMs: 1_000,
  /** Lines a minute that the engine logs of refused requests, and as many of dropped messages. */
  complaintsPerMinute: 30,
  /** Time that the name service has for a user's groups, and for which the engine keeps them. */
  nameServiceMs: 5_000,
  accountKeptMs: 250,
  /** Standard output or error kept of one agent operation; the rest is read and dropped. */
  agentOutputBytes: 10 * 1024 * 1024,
  /** Numbered CIB backups kept on disk. */
  cibBackups: 100,
  /** Fencing history entries kept in memory and shown. */
  fencingHistory: 500,
  /** Connections to the ring's socket; those who may only read get half of them. */
  ringClients: 256,
  /** Largest request there, and the longest text in it (Corosync's limit for a cmap value). */
  ringRequestBytes: 128 * 1024,
  ringValueChars: 16 * 1024,
  /** Requests that one client may send without waiting for an answer. */
  ringRequestsAtOnce: 64,
  /** Milliseconds of each second that the ring spends on all who may only read. */
  ringReaderMs: 100,
  /** What a client of the ring may leave unread, by its right; then it is cut off. */
  ringUnreadBytes: { manage: 64 * 1024 * 1024, read: 4 * 1024 * 1024 },
  /** All keys that users have added to the ring's map, with their values. */
  ringUserKeyChars: 1024 * 1024,
  /** Connections of Corosync's libraries; those who may only read get half of them. */
  libraryClients: 128,
  /** What such a client may leave unread; then it is cut off. */
  libraryUnreadBytes: 64 * 1024 * 1024,
  /** Open iterations of one such client, and its trackers of the map. */
  libraryHandles: 64,
  /** One message between corosync-qdevice and corosync-qnetd. */
  qdeviceMessageBytes: 32 * 1024,
  /** What either of them may leave unread; then the connection is closed. */
  qdeviceUnsentBytes: 256 * 1024,
  /** Polls of corosync-qdevice that the ring has not answered. */
  qdevicePolls: 32,
  /** A certificate, a request or a PKCS #12 file of a quorum device. */
  qdeviceCertificateBytes: 64 * 1024,
  /** Tools that are connected to either daemon. */
  qdeviceToolConnections: 16,
  /** How long pcs waits for a new or changed quorum device to vote. */
  qdeviceVoteWaitMs: 30_000,
  /** Nodes that corosync-qnetd serves, unless its option -m says otherwise. */
  qnetdClients: 8_192,
  /** Nodes of one cluster there. */
  qnetdClusterNodes: 128,
  /** Connections to it that are in their handshake; one more closes the oldest. */
  qnetdHandshakes: 1_024,
  /** Time for that handshake, TLS included. */
  qnetdHandshakeMs: 30_000,
  /** Reloads of corosync.conf that wait for their turn. */
  ringReloads: 64,
} as const;
