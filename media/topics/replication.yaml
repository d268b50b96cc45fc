replication:
  aliases: [database replication, data replication, reasons to replicate, why replicate]
  russian: [репликация, репликация данных]
  related: [replica, реплика]
  start: replication-asynchronous
single-leader replication:
  aliases: [leaders and followers, leader-based replication, leader-follower, master-slave, primary-secondary, primary-standby, primary-backup, active/passive, single leader, leader and followers, master and slave, primary-replica, active-standby]
  russian: [репликация с одним лидером, репликация с одним ведущим узлом, ведущие и ведомые узлы, лидер и фолловеры, мастер-слейв, один лидер, ведущий и ведомый]
  related: [master, мастер, MySQL replication, replica set]
  start: replication-asynchronous
log shipping:
  aliases: [WAL shipping, write-ahead log shipping, streaming replication, physical replication, replication log, WAL replication]
  russian: [потоковая репликация, журнал репликации, перенос журнала упреждающей записи, физическая репликация]
  related: [PostgreSQL replication]
  start: follower-catches-up
replication log format:
  aliases: [implementation of replication logs, binlog format]
  russian: [формат журнала репликации, реализация журналов репликации]
  related: [binlog]
  start: statement-based-diverges
statement-based replication:
  aliases: [statement-based, statement replication]
  russian: [операторная репликация, репликация на основе операторов]
  start: statement-based-diverges
row-based replication:
  aliases: [row-based, logical log, logical replication, logical log replication]
  russian: [построчная репликация, логическая репликация, логическая журнальная репликация]
  start: row-based-agrees
nondeterministic statement:
  aliases: [nondeterministic function, non-deterministic function]
  russian: [недетерминированная функция, недетерминированный оператор]
  start: statement-based-diverges
asynchronous replication:
  aliases: [async replication, asynchronous follower, synchronous versus asynchronous replication]
  russian: [асинхронная репликация, синхронная и асинхронная репликация]
  start: replication-asynchronous
semi-synchronous replication:
  aliases: [semi-sync, semisync, semi-synchronous, semi-sync replication, quorum commit]
  russian: [полусинхронная репликация]
  start: replication-semi-synchronous
synchronous replication:
  aliases: [sync replication, synchronous follower, synchronous standby, synchronous_standby_names, synchronous versus asynchronous replication]
  russian: [синхронная репликация, синхронная реплика, синхронная и асинхронная репликация]
  start: replication-synchronous
synchronous_commit:
  aliases: [remote_write, remote_apply, commit level]
  russian: [синхронный коммит, синхронная фиксация]
  start: commit-off
commit durability:
  aliases: [durable commit, asynchronous commit, when is a write safe, write reaches the database]
  russian: [надёжность коммита, потеря коммита, асинхронный коммит, коммит не потеряется, запись попала в базу, запись попадает в базу, запись дошла до базы, запись точно сохранена]
  related: [write concern]
  start: commit-off
hot standby:
  aliases: [read on a standby, replay lag]
  russian: [горячий резерв]
  start: commit-on-not-visible
follower failure:
  aliases: [catch-up recovery, follower recovery, standby failure, setting up new followers, new follower, adding a follower, adding a replica]
  russian: [отказ ведомого узла, отказ реплики, отказ фолловера, упал follower, навёрстывающее восстановление, создание новых ведомых узлов, новый ведомый узел, выход из строя follower, выход из строя ведомого узла, выход из строя реплики]
  start: follower-catches-up
WAL retention:
  aliases: [wal_keep_size, log retention, base backup]
  russian: [хранение журнала, базовая резервная копия]
  start: follower-too-far-behind
failover:
  aliases: [leader failure, leader failover, handling node outages, follower promotion, master failure, node outages, master promotion]
  russian: [отказ лидера, отказ ведущего узла, восстановление после отказа, аварийное переключение, фейловер, файловер, перебои в обслуживании узлов, выход из строя leader, выход из строя ведущего узла, отказ мастера]
  related: [Redis Sentinel, Patroni, MongoDB rollback, MongoDB election, switchover]
  start: leader-fails
log rewind:
  aliases: [pg_rewind, old leader rejoins, timeline fork]
  russian: [возвращение старого лидера, перемотка журнала]
  start: leader-fails-keeps-writes
auto-increment key:
  aliases: [reused primary key, autoincrement, epoch in the key]
  russian: [автоинкремент, повторное использование первичных ключей]
  related: [GitHub incident]
  start: leader-fails-key-reused
split brain:
  aliases: [two leaders, dual primary]
  russian: [сплит-брейн, расщепление мозга, разделение интеллекта, два лидера]
  start: split-brain
STONITH:
  aliases: [shoot the other node in the head, node fencing, power fencing, fencing]
  russian: [ограждение узла, отключение старого лидера, фенсинг]
  start: split-brain-fenced
automatic failover:
  aliases: [automatic recovery, unnecessary failover]
  russian: [автоматическое переключение, автоматическое восстановление, автоматический фейловер]
  start: failover-automatic-slowdown
manual failover:
  aliases: [manual recovery]
  russian: [ручное переключение, ручное восстановление, ручной фейловер]
  start: failover-manual-crash
eventual consistency:
  aliases: [eventually consistent]
  russian: [конечная согласованность, согласованность в конечном счёте, итоговая согласованность]
  related: [convergence, DynamoDB]
  start: eventually-consistent
replication lag:
  aliases: [replica lag, follower lag, replication delay, inconsistency window, problems with replication lag, slave lag]
  russian: [задержка репликации, отставание реплики, лаг репликации, проблемы задержки репликации]
  related: [seconds behind master, реплика отстаёт]
  start: eventually-consistent
read replica:
  aliases: [read scaling, follower reads, reading from followers]
  russian: [реплика для чтения, чтение с реплик, масштабирование чтения]
  start: own-write-vanishes
read-after-write consistency:
  aliases: [read-after-write, read your writes, read your own writes, reading your own writes, read my writes, RYW, read your own write, read-your-write consistency]
  russian: [чтение после записи, чтение своих записей, чтение собственных записей, читаем свои же записи]
  related: [still see the old value after my update, own change is not visible, не вижу свои изменения]
  start: own-write-vanishes
cross-device read-after-write:
  aliases: [cross-device consistency, cross-device read-after-write consistency, multiple devices]
  russian: [согласованность между устройствами, несколько устройств]
  start: own-write-two-devices
log position:
  aliases: [LSN, log sequence number, session token, session guarantees, session consistency]
  russian: [позиция в журнале, сессионные гарантии]
  start: own-write-by-position
monotonic reads:
  aliases: [moving backward in time, monotonic read consistency]
  russian: [монотонное чтение, монотонные чтения]
  start: reads-go-back
sticky session:
  aliases: [sticky replica, sticky routing, session affinity]
  russian: [липкая сессия, привязка к реплике]
  start: reads-sticky
consistent prefix reads:
  aliases: [consistent prefix]
  russian: [согласованное префиксное чтение, согласованный префикс]
  related: [reply before the question, answer before the question, ответ раньше вопроса]
  start: answer-before-question
causal consistency:
  aliases: [causal order, causal delivery, causal broadcast, causal dependency, writes follow reads]
  russian: [причинная согласованность, причинный порядок, причинно-следственная согласованность]
  start: answer-after-question
multi-leader replication:
  aliases: [multi-leader, multi-master, master-master, active/active, multi-primary, bidirectional replication, multi-datacenter operation, dual master, geographically distributed operation]
  russian: [репликация с несколькими лидерами, репликация с несколькими ведущими узлами, несколько лидеров, мультимастер, мультилидер, мастер-мастер]
  related: [BDR, global tables]
  start: two-centres-last-write
write conflict:
  aliases: [handling write conflicts, conflict resolution, converging toward a consistent state, conflict avoidance, conflicting writes, conflict resolution and replication]
  russian: [конфликт записи, обработка конфликтов записи, разрешение конфликтов, конфликт при записи, предотвращение конфликтов, сходимость к согласованному состоянию]
  start: two-centres-last-write
last write wins:
  aliases: [LWW, last writer wins]
  russian: [выигрывает последний, последняя запись побеждает]
siblings:
  aliases: [sibling values, merging concurrently written values, multi-value register]
  russian: [родственные значения, сиблинги, слияние конкурентных значений]
  start: two-centres-siblings
shopping cart:
  aliases: [shopping basket]
  russian: [корзина покупок, корзина товаров]
  start: cart-versions
version vector:
  russian: [вектор версий]
CRDT:
  aliases: [conflict-free replicated data type, automatic conflict resolution, OR-set, G-counter]
  russian: [бесконфликтные реплицируемые типы данных, автоматическое разрешение конфликтов]
  start: two-centres-set
replication topology:
  aliases: [multi-leader replication topologies]
  russian: [топология репликации]
  related: [topology]
  start: ring-one-leader-down
circular topology:
  aliases: [ring topology, circular replication]
  russian: [кольцевая топология, топология кольцо]
  start: ring-one-leader-down
star topology:
  aliases: [hub and spoke]
  russian: [топология звезда]
  start: star-centre-down
all-to-all topology:
  aliases: [all-to-all, full mesh]
  russian: [каждый с каждым, полносвязная топология]
  start: all-to-all-one-leader-down
offline operation:
  aliases: [clients with offline operation, offline client, offline edit, offline sync, offline-first, local-first, sync engine]
  russian: [офлайн, оффлайн, офлайн-клиенты, работа офлайн, автономная работа, синхронизация устройств]
  related: [CouchDB]
  start: offline-last-write-wins
conflict detection:
  aliases: [asynchronous conflict detection, keep both versions]
  russian: [обнаружение конфликтов]
  start: offline-keep-both
three-way merge:
  aliases: [3-way merge, field-level merge, collaborative editing]
  russian: [трёхстороннее слияние, совместное редактирование]
  related: [Google Docs]
  start: offline-three-way
manual conflict resolution:
  aliases: [custom conflict resolution, merge conflict]
  russian: [ручное разрешение конфликтов, пользовательская логика разрешения конфликтов]
  start: offline-user-resolves
tombstone:
  aliases: [deletion marker]
  russian: [отметка об удалении, надгробие, томбстоун]
  start: offline-delete-against-edit
leaderless replication:
  aliases: [leaderless, masterless, Dynamo-style, writing to the database when a node is down, Dynamo-style database]
  russian: [репликация без лидера, репликация без ведущего узла, безлидерная репликация, запись в базу данных при отказе одного из узлов]
  related: [Dynamo, Cassandra, Riak, Voldemort]
  start: quorum-small
quorum reads and writes:
  aliases: [quorum, read quorum, write quorum, quorum consistency, quorums for reading and writing, tunable consistency]
  russian: [кворум, кворум чтения, кворум записи, чтение и запись по кворуму, операции записи и чтения по кворуму]
  related: [consistency level, replication factor, ScyllaDB]
  start: quorum-small
quorum condition:
  aliases: [w + r > n, r + w > n]
  russian: [условие кворума]
  start: quorum-majority
stale read:
  aliases: [stale data, stale value]
  russian: [устаревшее чтение, устаревшие данные]
  related: [quorum size, choosing w and r, размер кворума]
  start: quorum-too-small
cross-channel timing dependency:
  aliases: [two channels, two communication channels]
  russian: [межканальная синхронизационная зависимость, гонка между каналами, два канала связи]
  related: [message queue, job queue, очередь сообщений]
  start: two-channels-race
probabilistically bounded staleness:
  aliases: [PBS, staleness, monitoring staleness, partial quorum]
  russian: [мониторинг устаревания, вероятность устаревшего чтения]
  start: staleness-ssd
concurrent writes:
  aliases: [detecting concurrent writes, discarding concurrent writes, capturing the happens-before relationship, happens-before relationship and concurrency]
  russian: [конкурентная запись, одновременная запись, обнаружение конкурентных операций записи]
  start: quorum-last-write
read repair:
  aliases: [catching up on missed writes]
  russian: [исправление при чтении, восстановление при чтении, разрешение конфликтов при чтении]
  start: read-repair
anti-entropy:
  aliases: [anti-entropy process, background repair]
  russian: [антиэнтропия, противодействие энтропии]
  start: anti-entropy
Merkle tree:
  aliases: [hash tree]
  russian: [дерево Меркла, хеш-дерево]
  start: anti-entropy
partial write:
  aliases: [failed write, failed quorum write]
  russian: [частичная запись, неудавшаяся запись]
  start: failed-write-appears
sloppy quorum:
  aliases: [sloppy quorums and hinted handoff, fallback replica]
  russian: [нестрогий кворум, нечёткий кворум]
  start: sloppy-quorum
strict quorum:
  russian: [строгий кворум]
  start: strict-quorum
hinted handoff:
  aliases: [hinted write]
  russian: [направленная передача, передача с подсказкой]
  start: hinted-handoff
slow replica:
  aliases: [jittery servers, "slow, not dead"]
  russian: [медленная реплика]
  start: jitter-wait-for-all
cache invalidation:
  aliases: [log-based invalidation, cache consistency, look-aside cache, cache-aside]
  russian: [инвалидация кеша, инвалидация кэша]
  related: [memcache, memcached, cache, Instagram, кеш, кэш]
  start: cache-invalidated-too-early
stale cache:
  aliases: [stale set, stale cache entry, cache race]
  russian: [устаревший кеш, устаревший кэш]
  start: cache-late-fill
cache lease:
  aliases: [memcache lease]
  russian: [аренда в кеше]
  start: cache-lease
thundering herd:
  aliases: [cache stampede, dogpile, cache miss storm]
  russian: [лавина запросов, эффект стада, громыхающее стадо]
  start: cache-herd
multi-region replication:
  aliases: [cross-region replication, geo-replication, replication across data centres, multiple datacenters]
  russian: [георепликация, репликация между дата-центрами, несколько ЦОД]
  start: cache-own-comment
remote marker:
  russian: [удалённый маркер]
  start: cache-remote-marker
limitations of quorums:
  aliases: [limitations of quorum consistency, linearizability and quorums]
  russian: [ограничения согласованности по кворуму, линеаризуемость и кворумы]
  start: quorum-not-linearizable
