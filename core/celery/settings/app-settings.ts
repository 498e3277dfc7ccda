// Lists every Celery setting and says whether it works in a Celery pool, or what the pool replaces it with. The manual,
// the launcher's list of known settings and the pool's condition messages are built from this table.
import { notCompared, replaced, works, type SettingVerdict } from './verdict.ts';

const unlessOwnBackend =
  'Not replaced if the app [keeps its result store](../operate/celery-pools.md#what-the-app-keeps).';

const within =
  (setting: string) =>
  (row: SettingVerdict): SettingVerdict => ({ ...row, names: row.names.map((key) => `${setting}.${key}`) });

const brokerOptions: readonly SettingVerdict[] = [
  replaced(
    'visibility_timeout',
    'ten years',
    'Only with Redis. A long task is not sent twice, and the operator [requeues the tasks of a dead ' +
      'worker](../operate/workers.md#when-a-worker-dies).',
  ),
  replaced(
    'ack_emulation unacked_key unacked_index_key unacked_mutex_key',
    'a record of in-flight messages for each pod',
  ),
  replaced(
    'global_keyprefix',
    "the connection's keyPrefix",
    'If the app sets a different prefix, `SettingsSafe` has the reason `PrefixDiffers`.',
  ),
  replaced(
    'sep priority_steps',
    "the connection's prioritySeparator and prioritySteps",
    'Only if the connection Secret [has these keys](own-celery-workers.md#priorities).',
  ),
  replaced('master_name sentinel_kwargs', "the connection's Sentinel settings"),
  replaced('fanout_prefix', 'the database number', 'Only with Redis Sentinel.'),
  replaced('confirm_publish', 'True', 'Only with RabbitMQ.'),
  works(
    'polling_interval unacked_mutex_expire unacked_restore_limit unacked_restore_interval unacked_restore_throttle',
    'These have no effect: the worker is notified of a new message immediately, and the operator requeues ' +
      'unacknowledged messages.',
  ),
  works(`queue_order_strategy fanout_patterns deadletter_queue client_name max_connections
    health_check_interval retry_on_timeout socket_timeout socket_connect_timeout socket_keepalive socket_keepalive_options
    max_retries interval_start interval_step interval_max connect_retries_timeout
    client_properties confirm_timeout read_timeout write_timeout socket_settings channel_max frame_max`),
  notCompared('body_encoding min_other_sentinels errback callback locale'),
];

const resultBackendOptions: readonly SettingVerdict[] = [
  replaced('global_keyprefix', "the connection's resultKeyPrefix", 'Replaced only when `result_backend` is.'),
  replaced(
    'master_name sentinel_kwargs',
    "the connection's Sentinel settings",
    'Replaced only when `result_backend` is.',
  ),
  works('retry_policy result_chord_ordered additional_connection_errors visibility_timeout'),
  notCompared('min_other_sentinels'),
];

/**
 * The keys of `broker_transport_options` and `result_backend_transport_options` that kombu and Celery read with Redis
 * and RabbitMQ: whether each works in a Celery pool, or what the pool replaces it with.
 */
const transportOptions: readonly SettingVerdict[] = [
  ...brokerOptions.map(within('broker_transport_options')),
  ...resultBackendOptions.map(within('result_backend_transport_options')),
];

/**
 * The settings that a pool overrides. `python/arpeggio_launcher/settings/app_settings.py` has their values, and a
 * test compares its names with these.
 */
const replacedSettings: readonly SettingVerdict[] = [
  replaced(
    'broker_url broker_read_url broker_write_url broker_host broker_port broker_user broker_password broker_vhost',
    "the connection's broker",
  ),
  replaced(
    'broker_transport',
    "the connection's broker",
    "A subclass of kombu's transport for that broker is not replaced.",
  ),
  replaced(
    'broker_use_ssl',
    "the connection's URL scheme and ca.crt",
    'Not replaced with `amqp://` and port 5671, so that an app can use a client certificate. If the `amqp://` ' +
      'URL has no credentials, `broker_user` and `broker_password` are not replaced either.',
  ),
  replaced(
    'result_backend redis_host redis_port redis_db redis_username redis_password',
    "the connection's results URL",
    unlessOwnBackend,
  ),
  replaced('redis_backend_use_ssl', "the connection's URL scheme and ca.crt", unlessOwnBackend),
  replaced(
    'result_backend_always_retry',
    'True',
    `Storing a result is retried while Redis restarts. ${unlessOwnBackend}`,
  ),
  replaced(
    'broker_connection_retry_on_startup broker_connection_max_retries',
    'unlimited retries',
    'The worker keeps trying to connect, because exiting and restarting would not help.',
  ),
  replaced('control_queue_exclusive control_queue_durable', 'an exclusive, transient queue', 'Only with RabbitMQ.'),
  replaced(
    'task_acks_late',
    'spec.acks',
    "Only if the pool sets `acks`. If neither is set, a task whose pod dies runs again. A task's own `acks_late` " +
      'always applies.',
  ),
  replaced(
    'task_publish_retry_policy',
    'retries until the broker is available',
    'A call with its own `retry_policy` [keeps it](../look-up/guarantees.md#while-the-broker-is-away).',
  ),
  replaced('worker_concurrency', 'spec.concurrency'),
  replaced('worker_autoscaler', 'spec.autoscaling', 'The pool scales the number of pods instead.'),
  replaced(
    'worker_pool',
    'celery.pool',
    "If `celery.pool` is `prefork`, the app's setting still wins, as in Celery. `SettingsSafe` then has the " +
      'reason `PoolTypeDiffers`, or `SettingsUnknown` for a custom class.',
  ),
  replaced(
    'worker_prefetch_multiplier',
    'spec.prefetch',
    'The setting still limits how many tasks may wait for their `rate_limit` in a worker. On RabbitMQ, a task ' +
      'that [expires while it waits](../operate/rabbitmq.md#tasks-that-expire) stays `PENDING`.',
  ),
  replaced(
    'worker_enable_prefetch_count_reduction',
    'False',
    'The worker counts its free slots itself, also after a lost connection.',
  ),
  replaced(
    'worker_eta_task_limit',
    'None',
    'Tasks with an eta [wait in Redis](../operate/countdowns.md), not in the worker.',
  ),
  replaced(
    'worker_cancel_long_running_tasks_on_connection_loss',
    'False',
    'A task keeps running without the connection, and runs once.',
  ),
  replaced(
    'worker_soft_shutdown_timeout worker_enable_soft_shutdown_on_idle',
    'spec.drainTimeout',
    'A stopping pod finishes its tasks first. `REMAP_SIGTERM` is off.',
  ),
  replaced('beat_schedule_filename', 'a record in Redis', 'This ensures that each due entry is [sent once](beat.md).'),
];

const workingWithCaveats: readonly SettingVerdict[] = [
  works(
    'task_acks_on_failure_or_timeout task_acks_on_failure task_acks_on_timeout task_reject_on_worker_lost',
    'These settings rerun a task only if the app itself enables late acknowledgement, and only [a limited ' +
      'number of times](../look-up/guarantees.md#how-a-task-ends-in-a-celery-pool). If the app does not enable ' +
      'it, `SettingsSafe` has the reason `SettingsDormant`.',
  ),
  works(
    'task_default_rate_limit worker_disable_rate_limits',
    'A task that waits for its `rate_limit` uses no slot. A worker fetches other tasks until `concurrency` × ' +
      '`worker_prefetch_multiplier` tasks are waiting.',
  ),
  works('accept_content result_serializer', 'Workflows need `json`.'),
  notCompared(
    'security_key security_key_password security_certificate security_cert_store security_digest',
    'The operator does not sign messages, so an app that accepts only signed messages cannot run Workflows.',
  ),
  works(
    'task_ignore_result',
    'The steps of a run [store their results anyway](../operate/celery-pools.md#results-that-celery-would-not-store).',
  ),
  works(
    'result_expires result_failure_expires',
    'These apply to results that workers store, and to canvases from `arpeggio_celery`. Other results that the ' +
      'operator stores [expire after a day](../look-up/limits.md#how-long-things-are-kept).',
  ),
  works(
    'worker_enable_remote_control control_exchange',
    'The operator terminates the running tasks of a cancelled Workflow through the exchange `celery`. If ' +
      'remote control is off or uses another exchange, those tasks run to completion.',
  ),
  works(
    'worker_max_tasks_per_child worker_max_memory_per_child',
    "The pool's `celery.maxTasksPerChild` and `celery.maxMemoryPerChild` take precedence, as Celery's " +
      'command-line options do.',
  ),
  works(
    'task_time_limit task_soft_time_limit',
    'They apply in the same pool types as in Celery, and to [`async def` tasks](async-tasks.md). In the pool ' +
      '`asyncio`, other tasks have no limits, and `SettingsSafe` names them with the reason `TimeLimitsIgnored`.',
  ),
  works(
    'broker_native_delayed_delivery_queue_type',
    'If the delay queues do not exist yet, the operator declares them as quorum queues. A pool uses either type, but ' +
      'a worker outside pools needs its own, so with `classic` start that worker first.',
  ),
  works(
    'redis_socket_timeout',
    'It replaces [the default deadline](../operate/celery-pools.md#silent-connections), as does `socket_timeout` for ' +
      'the broker.',
  ),
  works('broker_heartbeat', 'On RabbitMQ the default is 20 seconds, except with `celery.pool: solo`.'),
  works('worker_direct', 'The queue is named after the pod, so it has no consumer once that pod is deleted.'),
  notCompared('worker_state_db', 'The file is lost with the pod, unless it is on a volume.'),
  works('beat_scheduler', 'See [schedulers](beat.md#schedulers).'),
  notCompared(
    `cache_backend cache_backend_options result_exchange result_exchange_type result_persistent database_url
    database_engine_callback database_table_schemas
    database_create_tables_at_setup arangodb_backend_settings couchbase_backend_settings
    mongodb_backend_settings dynamodb_endpoint_url azureblockblob_container_name azureblockblob_base_path
    azureblockblob_retry_initial_backoff_sec azureblockblob_retry_increment_base azureblockblob_retry_max_attempts
    azureblockblob_connection_timeout azureblockblob_read_timeout cassandra_servers cassandra_port cassandra_keyspace
    cassandra_table cassandra_entry_ttl cassandra_read_consistency cassandra_write_consistency cassandra_auth_provider
    cassandra_auth_kwargs cassandra_options cassandra_bundle_path cassandra_secure_bundle_path
    cosmosdbsql_database_name cosmosdbsql_collection_name cosmosdbsql_consistency_level cosmosdbsql_max_retry_attempts
    cosmosdbsql_max_retry_wait_time elasticsearch_retry_on_timeout elasticsearch_max_retries elasticsearch_timeout
    elasticsearch_save_meta_as_text gcs_bucket gcs_project gcs_base_path gcs_ttl gcs_threadpool_maxsize
    firestore_project s3_access_key_id s3_secret_access_key s3_bucket s3_base_path s3_endpoint_url s3_region`,
    'For result stores other than Redis, in an app that [keeps its ' +
      'own](../operate/celery-pools.md#what-the-app-keeps).',
  ),
];

const workingUnchanged: readonly SettingVerdict[] = [
  works('enable_utc timezone imports include'),
  works('database_engine_options database_short_lived_sessions database_table_names'),
  works(`beat_schedule beat_max_loop_interval beat_sync_every beat_cron_starting_deadline beat_enable_remote_control
    beat_remote_control_max_tick_age`),
  works(`broker_transport_options broker_connection_timeout broker_connection_retry broker_channel_error_retry
    broker_heartbeat_checkrate broker_login_method broker_pool_limit broker_pool_acquire_timeout`),
  works(`control_queue_ttl control_queue_expires event_exchange event_serializer event_queue_prefix event_queue_ttl
    event_queue_expires event_queue_exclusive event_queue_durable`),
  works(`redis_max_connections redis_socket_connect_timeout redis_retry_on_timeout redis_socket_keepalive
    redis_client_name redis_backend_health_check_interval`),
  works(`result_accept_content result_cache_max result_compression result_extended result_chord_expires
    result_chord_retry_interval result_chord_join_timeout result_backend_transport_options result_backend_thread_safe
    result_backend_max_retries result_backend_base_sleep_between_retries_ms result_backend_max_sleep_between_retries_ms`),
  works(`task_queues task_routes task_default_queue task_default_queue_type task_default_exchange
    task_default_exchange_type task_default_routing_key task_default_delivery_mode task_default_priority
    task_queue_max_priority task_inherit_parent_priority task_create_missing_queues task_create_missing_queue_type
    task_create_missing_queue_exchange_type task_protocol task_serializer task_compression task_publish_retry
    task_send_sent_event task_annotations task_track_started
    task_retry_on_worker_lost task_store_errors_even_if_ignored task_allow_error_cb_on_chord_header
    task_repr_maxlevels`),
  works(`worker_pool_putlocks worker_pool_restarts worker_proc_alive_timeout worker_lost_wait
    worker_disable_prefetch worker_detect_quorum_queues worker_send_task_events
    worker_timer_precision worker_hijack_root_logger worker_log_color
    worker_log_format worker_log_datefmt worker_task_log_format worker_task_log_datefmt worker_redirect_stdouts
    worker_redirect_stdouts_level`),
  notCompared(`override_backends broker_failover_strategy redis_backend_credential_provider task_remote_tracebacks
    task_always_eager task_eager_propagates task_store_eager_result worker_pool_start_method
    worker_deduplicate_successful_tasks worker_agent worker_consumer worker_timer`),
];

/** What a pool does with each setting of the tested Celery releases, under the setting's current name. */
export const appSettings: readonly SettingVerdict[] = [
  ...replacedSettings,
  ...workingWithCaveats,
  ...workingUnchanged,
  ...transportOptions,
];

/** What replaces each setting that a pool overrides. */
export const replacedBy: ReadonlyMap<string, string> = new Map(
  appSettings.flatMap((row) => (row.verdict === 'Replaced' ? row.names.map((name) => [name, row.by] as const) : [])),
);
