"""Made by npm run generate from scripts/generated/launcher-values.ts; do not edit."""

# The launcher and its pod
OLDEST_CELERY = "5.2"
NEWEST_CELERY = "5.7"
UNFIT_EXIT_CODE = 78
NOT_ATTACHED_TEXT = "launcher-not-attached"
ROUTE_ATTRIBUTE = "arpeggio_route"
DESCRIBE_OPTION = "--describe"
DESCRIPTION_BEGUN = "arpeggio: importing the app"
DESCRIPTION_MARK = "arpeggio: the app is "

# The verdicts on the settings of an app (core/celery/settings/app-settings.ts)
KNOWN_SETTINGS = ["broker_url","broker_read_url","broker_write_url","broker_host","broker_port","broker_user","broker_password","broker_vhost","broker_transport","broker_use_ssl","result_backend","redis_host","redis_port","redis_db","redis_username","redis_password","redis_backend_use_ssl","result_backend_always_retry","broker_connection_retry_on_startup","broker_connection_max_retries","control_queue_exclusive","control_queue_durable","task_acks_late","task_publish_retry_policy","worker_concurrency","worker_autoscaler","worker_pool","worker_prefetch_multiplier","worker_enable_prefetch_count_reduction","worker_eta_task_limit","worker_cancel_long_running_tasks_on_connection_loss","worker_soft_shutdown_timeout","worker_enable_soft_shutdown_on_idle","beat_schedule_filename","task_acks_on_failure_or_timeout","task_acks_on_failure","task_acks_on_timeout","task_reject_on_worker_lost","task_default_rate_limit","worker_disable_rate_limits","accept_content","result_serializer","security_key","security_key_password","security_certificate","security_cert_store","security_digest","task_ignore_result","result_expires","result_failure_expires","worker_enable_remote_control","control_exchange","worker_max_tasks_per_child","worker_max_memory_per_child","task_time_limit","task_soft_time_limit","broker_native_delayed_delivery_queue_type","redis_socket_timeout","broker_heartbeat","worker_direct","worker_state_db","beat_scheduler","cache_backend","cache_backend_options","result_exchange","result_exchange_type","result_persistent","database_url","database_engine_callback","database_table_schemas","database_create_tables_at_setup","arangodb_backend_settings","couchbase_backend_settings","mongodb_backend_settings","dynamodb_endpoint_url","azureblockblob_container_name","azureblockblob_base_path","azureblockblob_retry_initial_backoff_sec","azureblockblob_retry_increment_base","azureblockblob_retry_max_attempts","azureblockblob_connection_timeout","azureblockblob_read_timeout","cassandra_servers","cassandra_port","cassandra_keyspace","cassandra_table","cassandra_entry_ttl","cassandra_read_consistency","cassandra_write_consistency","cassandra_auth_provider","cassandra_auth_kwargs","cassandra_options","cassandra_bundle_path","cassandra_secure_bundle_path","cosmosdbsql_database_name","cosmosdbsql_collection_name","cosmosdbsql_consistency_level","cosmosdbsql_max_retry_attempts","cosmosdbsql_max_retry_wait_time","elasticsearch_retry_on_timeout","elasticsearch_max_retries","elasticsearch_timeout","elasticsearch_save_meta_as_text","gcs_bucket","gcs_project","gcs_base_path","gcs_ttl","gcs_threadpool_maxsize","firestore_project","s3_access_key_id","s3_secret_access_key","s3_bucket","s3_base_path","s3_endpoint_url","s3_region","enable_utc","timezone","imports","include","database_engine_options","database_short_lived_sessions","database_table_names","beat_schedule","beat_max_loop_interval","beat_sync_every","beat_cron_starting_deadline","beat_enable_remote_control","beat_remote_control_max_tick_age","broker_transport_options","broker_connection_timeout","broker_connection_retry","broker_channel_error_retry","broker_heartbeat_checkrate","broker_login_method","broker_pool_limit","broker_pool_acquire_timeout","control_queue_ttl","control_queue_expires","event_exchange","event_serializer","event_queue_prefix","event_queue_ttl","event_queue_expires","event_queue_exclusive","event_queue_durable","redis_max_connections","redis_socket_connect_timeout","redis_retry_on_timeout","redis_socket_keepalive","redis_client_name","redis_backend_health_check_interval","result_accept_content","result_cache_max","result_compression","result_extended","result_chord_expires","result_chord_retry_interval","result_chord_join_timeout","result_backend_transport_options","result_backend_thread_safe","result_backend_max_retries","result_backend_base_sleep_between_retries_ms","result_backend_max_sleep_between_retries_ms","task_queues","task_routes","task_default_queue","task_default_queue_type","task_default_exchange","task_default_exchange_type","task_default_routing_key","task_default_delivery_mode","task_default_priority","task_queue_max_priority","task_inherit_parent_priority","task_create_missing_queues","task_create_missing_queue_type","task_create_missing_queue_exchange_type","task_protocol","task_serializer","task_compression","task_publish_retry","task_send_sent_event","task_annotations","task_track_started","task_retry_on_worker_lost","task_store_errors_even_if_ignored","task_allow_error_cb_on_chord_header","task_repr_maxlevels","worker_pool_putlocks","worker_pool_restarts","worker_proc_alive_timeout","worker_lost_wait","worker_disable_prefetch","worker_detect_quorum_queues","worker_send_task_events","worker_timer_precision","worker_hijack_root_logger","worker_log_color","worker_log_format","worker_log_datefmt","worker_task_log_format","worker_task_log_datefmt","worker_redirect_stdouts","worker_redirect_stdouts_level","override_backends","broker_failover_strategy","redis_backend_credential_provider","task_remote_tracebacks","task_always_eager","task_eager_propagates","task_store_eager_result","worker_pool_start_method","worker_deduplicate_successful_tasks","worker_agent","worker_consumer","worker_timer","broker_transport_options.visibility_timeout","broker_transport_options.ack_emulation","broker_transport_options.unacked_key","broker_transport_options.unacked_index_key","broker_transport_options.unacked_mutex_key","broker_transport_options.global_keyprefix","broker_transport_options.sep","broker_transport_options.priority_steps","broker_transport_options.master_name","broker_transport_options.sentinel_kwargs","broker_transport_options.fanout_prefix","broker_transport_options.confirm_publish","broker_transport_options.polling_interval","broker_transport_options.unacked_mutex_expire","broker_transport_options.unacked_restore_limit","broker_transport_options.unacked_restore_interval","broker_transport_options.unacked_restore_throttle","broker_transport_options.queue_order_strategy","broker_transport_options.fanout_patterns","broker_transport_options.deadletter_queue","broker_transport_options.client_name","broker_transport_options.max_connections","broker_transport_options.health_check_interval","broker_transport_options.retry_on_timeout","broker_transport_options.socket_timeout","broker_transport_options.socket_connect_timeout","broker_transport_options.socket_keepalive","broker_transport_options.socket_keepalive_options","broker_transport_options.max_retries","broker_transport_options.interval_start","broker_transport_options.interval_step","broker_transport_options.interval_max","broker_transport_options.connect_retries_timeout","broker_transport_options.client_properties","broker_transport_options.confirm_timeout","broker_transport_options.read_timeout","broker_transport_options.write_timeout","broker_transport_options.socket_settings","broker_transport_options.channel_max","broker_transport_options.frame_max","broker_transport_options.body_encoding","broker_transport_options.min_other_sentinels","broker_transport_options.errback","broker_transport_options.callback","broker_transport_options.locale","result_backend_transport_options.global_keyprefix","result_backend_transport_options.master_name","result_backend_transport_options.sentinel_kwargs","result_backend_transport_options.retry_policy","result_backend_transport_options.result_chord_ordered","result_backend_transport_options.additional_connection_errors","result_backend_transport_options.visibility_timeout","result_backend_transport_options.min_other_sentinels"]
REPLACED_SETTINGS = {
    "broker_url": "the connection's broker",
    "broker_read_url": "the connection's broker",
    "broker_write_url": "the connection's broker",
    "broker_host": "the connection's broker",
    "broker_port": "the connection's broker",
    "broker_user": "the connection's broker",
    "broker_password": "the connection's broker",
    "broker_vhost": "the connection's broker",
    "broker_transport": "the connection's broker",
    "broker_use_ssl": "the connection's URL scheme and ca.crt",
    "result_backend": "the connection's results URL",
    "redis_host": "the connection's results URL",
    "redis_port": "the connection's results URL",
    "redis_db": "the connection's results URL",
    "redis_username": "the connection's results URL",
    "redis_password": "the connection's results URL",
    "redis_backend_use_ssl": "the connection's URL scheme and ca.crt",
    "result_backend_always_retry": "True",
    "broker_connection_retry_on_startup": "unlimited retries",
    "broker_connection_max_retries": "unlimited retries",
    "control_queue_exclusive": "an exclusive, transient queue",
    "control_queue_durable": "an exclusive, transient queue",
    "task_acks_late": "spec.acks",
    "task_publish_retry_policy": "retries until the broker is available",
    "worker_concurrency": "spec.concurrency",
    "worker_autoscaler": "spec.autoscaling",
    "worker_pool": "celery.pool",
    "worker_prefetch_multiplier": "spec.prefetch",
    "worker_enable_prefetch_count_reduction": "False",
    "worker_eta_task_limit": "None",
    "worker_cancel_long_running_tasks_on_connection_loss": "False",
    "worker_soft_shutdown_timeout": "spec.drainTimeout",
    "worker_enable_soft_shutdown_on_idle": "spec.drainTimeout",
    "beat_schedule_filename": "a record in Redis",
    "broker_transport_options.visibility_timeout": "ten years",
    "broker_transport_options.ack_emulation": "a record of in-flight messages for each pod",
    "broker_transport_options.unacked_key": "a record of in-flight messages for each pod",
    "broker_transport_options.unacked_index_key": "a record of in-flight messages for each pod",
    "broker_transport_options.unacked_mutex_key": "a record of in-flight messages for each pod",
    "broker_transport_options.global_keyprefix": "the connection's keyPrefix",
    "broker_transport_options.sep": "the connection's prioritySeparator and prioritySteps",
    "broker_transport_options.priority_steps": "the connection's prioritySeparator and prioritySteps",
    "broker_transport_options.master_name": "the connection's Sentinel settings",
    "broker_transport_options.sentinel_kwargs": "the connection's Sentinel settings",
    "broker_transport_options.fanout_prefix": "the database number",
    "broker_transport_options.confirm_publish": "True",
    "result_backend_transport_options.global_keyprefix": "the connection's resultKeyPrefix",
    "result_backend_transport_options.master_name": "the connection's Sentinel settings",
    "result_backend_transport_options.sentinel_kwargs": "the connection's Sentinel settings",
}

# Keys of Redis, below the prefix of the books (io/brokers/broker-keys.ts). A name follows a last colon.
UNACKED_SETS_KEY = "arp:books"
UNACKED_MESSAGES_KEY = "unacked:"
UNACKED_INDEX_KEY = "unacked_index:"
REPORTED_MEMBER = "arp:reported"
STARTS_KEY = "arp:i:"
LIVES_KEY = "arp:lives:"
CAUSE_FIELD = "cause:"
LEASE_KEY = "arp:w:"
KILL_TIME_KEY = "arp:kill:"
REST_KEY = "arp:rest:"
BATCHING_KEY = "arp:batching:"
CALL_KEY = "arp:call:"
VOID_KEY = "arp:void:"
WAKE_LIST_KEY = "arp:bell:"
LIST_IN_USE_KEY = "arp:used:"
EARLY_TAGS_KEY = "arp:early:"
TAG_START = "arp:"
WITHDRAWN_KEY = "arp:marked"
KILL_MARK_PREFIX = "kill:"
DEATHS_KEY = "arp:deaths"
LOST_KEY = "arp:lost:"
DEAD_LETTERS_KEY = "arp:dead:"
BEAT_KEY = "arp:beat:"
ORPHANED_SECONDS = 7776000
SEND_AGAIN_KEY = "arp:back"
QUEUE_RULES_KEY = "arp:traffic"
CLOCK_OFFSET_KEY = "arp:clock"
CLOCK_TOLERANCE_MS = 1000
CLOCK_INTERVAL_MS = 10000
KEPT_FAILURES_KEY = "arp:traffic:failed"
WIRE_FORMATS_KEY = "arp:wire-formats"
REPORTED_TASKS_KEY = "arp:reported-tasks:"
APP_REPORT_SECONDS = 30
MAX_WIRE_FORMATS = 500
PRIORITY_SEPARATOR = "\u0006\u0016"
PRIORITY_STEPS = [0,3,6,9]

# Limits
LEASE_MS = 10000
HEALTH_REPORT_LIMITS = {
    "intervalMs": 1000,
    "pausedIntervalMs": 100,
    "idleIntervalMs": 60000,
    "backoffMs": 5000,
    "retriedCalls": 500,
    "skippedCalls": 50,
}
KEY_OVERHEAD_BYTES = 100
FULL_REDIS_PATTERN = "OOM command not allowed|command not allowed when used memory|command not allowed under OOM prevention|DB capacity quota exceeded|Out of memory"
TEMPORARY_REFUSAL_PATTERN = "\\b(?:NOREPLICAS|MISCONF|BUSY|LOADING|READONLY|MASTERDOWN|UNBLOCKED|TRYAGAIN|CLUSTERDOWN)\\b|is loading the dataset|read ?only (?:replica|slave)|Link with MASTER is down|during rehashing of slot|The cluster is down|Hash slot not served"
REFUSAL_REPORT = {
    "characters": 200,
    "ms": 5000,
}
RESULTS_PING = {
    "everyMs": 2000,
    "withinMs": 8000,
}
MAX_DEATHS = 3
KEPT_STARTS = 100
CAUSE_WAIT_MS = 5000
UNKNOWN_CAUSE = "cause unknown"
MAX_DEAD_LETTERS = 10000
LOCKED_OUT_SECONDS = 30
STOP_WAIT_SECONDS = 32
MAX_VALUE_BYTES = 268435456

# Headers of messages (core/celery/task-message.ts)
KEY_HEADER = "arpeggio_key"
STEP_ID_HEADER = "arpeggio_step_id"
MAY_RETRY_HEADER = "arpeggio_may_retry"
CANVAS_HEADER = "arpeggio_canvas"
MAX_ONE_TRIP_RESULT_BYTES = 65536
UNIQUE_HEADER = "arpeggio_unique"
MERGED_HEADER = "arpeggio_merged"
MAX_MERGED_RESULT_BYTES = 8388608
UNSHARED_ADVICE = "With keep: Last, older duplicates never run, so read the result of that task instead"
REPLACED_CALLS_HEADER = "arpeggio_replaced_calls"
MERGED_INTO_FIELD = "merged_into"
REVOKE_UNIQUE_COMMAND = "revoke_unique"
PRIMARY_POLL_MS = 1000
MAX_WATCHED_CALLS = 10000
MAX_COPIED_STATE_BYTES = 32768
COPY_RESULTS_HEADER = "arpeggio_copy_results"
COPY_RESULTS_TASK = "celery.accumulate"
COPY_FIELD = "arpeggio_copy"
MAX_CLIENT_ID_RESULT_BYTES = 16777216
ERRBACK_HEADER = "arpeggio_errback"
EARLY_ACK_MARKER = "AcknowledgedEarly"
NO_SECOND_RUN = "it is not run again, because acks_late or reject_on_worker_lost is False"
ON_LOST_HEADER = "arpeggio_on_lost"
DELIVERIES_HEADER = "arpeggio_deliveries"
DEATHS_HEADER = "arpeggio_deaths"
YIELDED_HEADER = "arpeggio_yielded"
LOST_WITH_HEADER = "arpeggio_lost_with"
MAX_DEATHS_HEADER = "arpeggio_most_deaths"
SUSPECT_HEADER = "arpeggio_suspect"
NAME_WORKER_HEADER = "arpeggio_name_worker"
SENT_AGAIN_HEADER = "arpeggio_sent_again"
ETA_HOLD_SECONDS = 240
SENT_ANEW_HEADER = "arpeggio_sent_anew"
ROUTED_HEADER = "arpeggio_routed"
BEAT_SENDING_HEADER = "arpeggio_beat_copy"
TELLING_HEADERS = ["task","parent_id","replaced_task_nesting","eta"]

# Large values (core/celery/values/large-value.ts). Their keys stand below the prefix of the results.
VALUES_ABOVE_HEADER = "arpeggio_values_above"
VALUES_IN_HEADER = "arpeggio_values_in"
CACHE_FOLDER_START = "cache-"
GIVEN_VALUES_HEADER = "arpeggio_given_values"
GIVEN_VALUES_TASK = "arpeggio.with_large_values"
GIVEN_LISTS_TASK = "arpeggio.with_large_lists"
JOIN_HEADER = "arpeggio_join"
JOIN_COUNTS_KEY = "arp:j:{run}"
KEPT_RESULTS_KEY = "arp:r:{run}:o"
VALUE_RANGE_KEY = "arpeggio.dev/kept"
BINARY_HEADER = "arpeggio_binary"
ARRAYS_HEADER = "arpeggio_arrays"
INLINE_KEY = "arpeggio.dev/inline"
INLINE_URL = "inline"
REGISTER_TYPE_ADVICE = "return plain values, such as str() of a path or asdict() of a dataclass, or register the type with kombu.utils.json.register_type in each app that sends or receives it"
TENSOR_KEY = "$tensor"
PREVIEW_FIELD = "arpeggio_preview"
MAX_PREVIEW_LENGTH = 1024
OMITTED_KEY = "$omitted"
STREAM_HEADER = "arpeggio_stream"
LIST_AHEAD_BYTES = 16777216
VALUE_READ_CONCURRENCY = 8
MIN_BYTE_RANGE = 1048576
BYTE_RANGES_PER_VALUE = 8
BYTE_RANGES_PER_PROCESS = 32
UNREAD_RESULTS = "an argument could not be loaded"
GONE_RESULTS = "results of its list are not in the Redis of the run"
BINARY_NEEDS_STORE = "the step has `binary: true`, so its result must be written to an object store or volume, but this worker's connection Secret names none; add the values key to that Secret, or remove `binary: true` from the step"
VALUE_URL_KEY = "arpeggio.dev/value"
VALUE_MARK_KEY = "arpeggio.dev/mark"
VALUE_RUNS_KEY = "arp:values"
LEFT_VALUES_KEY = "arp:values:left"
VOLUME_TROUBLE_KEY = "arp:values:trouble"
VOLUME_TROUBLE_MS = 90000
VOLUME_PATH = "/etc/arpeggio/values"
GONE_VALUE = "is not there any more: a person or a lifecycle rule deleted it; create the Workflow again"
STORE_WAYS_OUT = {
    "NoSuchBucket": "create the bucket, or set another one in the values key of the connection Secret",
    "AccessDenied": "allow the account to get, put, list and delete objects under the prefix in the values key of the connection Secret, and to use the bucket's KMS key if it has one",
    "InvalidAccessKeyId": "check the key valuesAccessKey of the connection Secret, and the region or endpoint in its values key",
    "SignatureDoesNotMatch": "check the key valuesSecretKey of the connection Secret",
    "RequestTimeTooSkewed": "the clocks of this machine and of the store differ by more than 15 minutes",
    "AuthorizationHeaderMalformed": "add the bucket's region as ?region= to the values key of the connection Secret",
    "PermanentRedirect": "add the bucket's region as ?region= to the values key of the connection Secret",
    "IllegalLocationConstraintException": "add the bucket's region as ?region= to the values key of the connection Secret",
    "TemporaryRedirect": "a new bucket takes time to become available; if this persists, add the bucket's region as ?region= to the values key of the connection Secret",
    "ExpiredToken": "the pod's temporary credentials have expired: check the clock of its node",
    "InvalidToken": "the pod's credentials are not valid in this region: check ?region= in the values key of the connection Secret",
    "InvalidObjectState": "the value was archived: exclude the objects under the prefix from lifecycle rules that archive them",
    "AllAccessDisabled": "AWS has disabled the account or the bucket; contact AWS support",
    "AccountProblem": "AWS has disabled the account or the bucket; contact AWS support",
    "KMS": "enable the bucket's KMS key, and allow the account to use it",
    "XMinioStorageFull": "the store is full: increase its capacity, or delete finished Workflows",
    "XMinioAdminBucketQuotaExceeded": "the store is full: increase its capacity, or delete finished Workflows",
    "QuotaExceeded": "the store is full: increase its capacity, or delete finished Workflows",
}
OTHER_WAYS_OUT = {
    "ofStore": "the store is overloaded or failing, or the network to it is slow",
    "ofRequest": "check the values key of the connection Secret, and the permissions of its account",
}
PASSING_CODES = ["RequestTimeout","IncompleteBody","OperationAborted","TemporaryRedirect","KMS.ThrottlingException"]
ISSUER_WAYS_OUT = {
    "InvalidIdentityToken": "add the cluster's OIDC provider to IAM, with the audience of the pod's token",
    "ExpiredTokenException": "the pod's token has expired: check the clock and the kubelet of its node",
    "RegionDisabledException": "activate STS for this region in the settings of the AWS account",
    "IDPCommunicationError": "STS cannot reach the cluster's OIDC provider; this is usually temporary",
    "Throttling": "the service is overloaded or failing; this is usually temporary",
    "busy": "the service is overloaded or failing; this is usually temporary",
    "other": "allow the pod's service account in the trust policy of the IAM role",
}
AWS_DOMAINS = {
    "cn-": "amazonaws.com.cn",
    "eusc-": "amazonaws.eu",
    "eu-isoe-": "cloud.adc-e.uk",
    "us-iso-": "c2s.ic.gov",
    "us-isob-": "sc2s.sgov.gov",
    "us-isof-": "csp.hci.ic.gov",
}
USUAL_AWS_DOMAIN = "amazonaws.com"
VOLUME_TROUBLES = {
    "ENOSPC": {
        "says": "is full: expand it, or delete finished Workflows",
        "isRefusal": False,
    },
    "EDQUOT": {
        "says": "is full: expand it, or delete finished Workflows",
        "isRefusal": False,
    },
    "EACCES": {
        "says": "is not accessible to this worker: give the group 65532 write permission on its root directory",
        "isRefusal": True,
    },
    "EPERM": {
        "says": "is not accessible to this worker: give the group 65532 write permission on its root directory",
        "isRefusal": True,
    },
    "EROFS": {
        "says": "is read-only: make it writable for the workers",
        "isRefusal": True,
    },
    "ENOENT": {
        "says": "is not mounted: only the pods of WorkerPools mount it",
        "isRefusal": True,
    },
}

# The record of attempts (core/tasks/attempts/attempt-event.ts). Its keys stand below the prefix of the results.
RECORD_KEY = "arp:record"
RECORD_BYTES_KEY = "arp:record:bytes"
RESULT_KEY = "celery-task-meta-"
REPLACES_HEADER = "arpeggio_replaces"
NO_IDENTITY = "the values key of the connection Secret has identity=pod, but this pod has no AWS identity: give its service account an IAM role, with IRSA or EKS Pod Identity, and restart the pod"
RENEW_KEYS_BEFORE_MS = 300000
FOLLOWS_HEADER = "arpeggio_follows"
CLEARED_FIELD = "arpeggio_cleared"
ADDED_FIELD = "arpeggio_added"
OPEN_PARTS_KEY = "arp:parts:"
PART_RAN_SUFFIX = r"""
ran"""
EVENT_TTL_MS = {
    "Begun": 15000,
    "Returned": 15000,
    "Raised": 15000,
    "Retrying": 15000,
    "Requeued": 15000,
    "Unstored": 86400000,
    "Ignored": 86400000,
    "Rejected": 86400000,
    "Broken": 86400000,
    "Stopped": 86400000,
    "Replaced": 604800000,
}
EVENT_BATCH_MS = 250
MAX_OUTLINE_STEPS = 50
MAX_OUTLINE_LIST = 20
MAX_OUTLINE_GROUPS = 8
REPORT_BEGUN_AFTER_MS = 1000
REPEAT_BEGUN_MS = 3000
INTERRUPTED_ERROR = "Interrupted('the task requeued itself because its worker was stopping')"
MAX_ERROR_CHARACTERS = 200
ROLL_CALL_MS = 10000
MAX_IN_ROLL_CALL = 2000
MAX_TRACEBACK_CHARACTERS = 3000
MAX_TRACEBACKS = 40
MAX_TRACEBACKS_OF_KIND = 10
MAX_EVENTS_IN_BATCH = 500
MAX_WAITING_EVENTS = 20000

# batches of single calls (core/queues/traffic/ignored-headers.ts)
BATCH_HEADER = "arpeggio_batch"
PROTOCOL_HEADERS = ["lang","task","id","shadow","eta","expires","group","group_index","retries","timelimit","root_id","parent_id","argsrepr","kwargsrepr","origin","ignore_result","replaced_task_nesting","stamped_headers","compression","redelivered","periodic_task_name","meth","chord","chain","callbacks","errbacks","reply_to","delivery_info","hostname","time_limit","soft_time_limit"]
NESTING_HEADERS = ["stamps","headers"]
CONTEXT_HEADERS = ["baggage","__django_structlog__"]
IGNORED_HEADERS = ["arpeggio_*","x_arpeggio_*","x_death","x_first_death_*","x_last_death_*","x_delivery_count","x_acquired_count","x_delay","traceparent","tracestate","b3","x_b3_*","sentry_*","x_datadog_*","uber_trace_id","ot_tracer_*","x_amzn_trace_id","x_cloud_trace_context","newrelic","x_newrelic_*","elasticapm","elastic_apm_traceparent","x_instana_*","x_dynatrace","sw8*","request_id","x_request_id","correlation_id","x_correlation_id","celery_parent_id","baggage.sentry_*","baggage.llmobs.*","baggage.session.id","baggage.request_id","baggage.correlation_id","__django_structlog__.request_id","__django_structlog__.correlation_id","__django_structlog__.ip","__django_structlog__.task_id","__django_structlog__.parent_task_id","__django_structlog__.command_id","__django_structlog__.parent_command_id"]

# servers (core/pools/server-checks.ts)
SERVER_HOST = "127.0.0.1"
SERVER_TIMES = {
    "checkMs": 1000,
    "exitMs": 200,
    "connectMs": 100,
}
SERVER_START_NUMBER = 0
SERVER_LOST_ERROR = "WorkerLost('a server of the pod went down while the task was running')"
SUSPECT_GROUPS = 32
DEATH_INVESTIGATION_SECONDS = 86400
MARKED_SECONDS = 604800

# GPUs (core/pools/)
GKE_DRIVER_FOLDER = "/usr/local/nvidia"
GPU_REFUSAL_REASON = "GpuUnusable"
GPU_TIMES = {
    "timeoutMs": 30000,
    "retryMs": 10000,
    "sampleMs": 2000,
}
GPU_SAMPLE_LIMITS = {
    "waiting": 256,
    "attempts": 32,
}
DELETED_NAMESPACE_PATH = "/namespace-of-pod/"
DELETED_NAMESPACE_ANSWER = "deleted"
DELETED_NAMESPACE_SECONDS = 3
GPU_OUT_OF_MEMORY = "(CUDA|HIP|XPU|MPS backend|(CUDA|HIP)( driver)? error:|CUDA failure 2:|cudaErrorMemoryAllocation:?) out of memory|(CUDA failed with error|\\[CUDA\\]:|cuMem\\w+ failed:) out of memory|CUDA_ERROR_OUT_OF_MEMORY|CU[A-Z]+(_STATUS)?_ALLOC_FAILED|CUDNN_STATUS_INTERNAL_ERROR_DEVICE_ALLOCATION_FAILED|Allocation on device|NVML_SUCCESS == r INTERNAL ASSERT FAILED at .*CUDACachingAllocator|Out of memory (allocating|while trying to allocate) [0-9]|OOM when allocating tensor|failed to allocate memory\\s+\\[|Out of memory error on GPU|cudaMalloc error out of memory|Failed to allocate memory for requested buffer|is smaller than requested bytes of"
MAY_SPLIT_HEADER = "arpeggio_may_split"

# The logs of attempts (core/tasks/logs/stored-log.ts). Their keys stand below the prefix of the results.
LOG_KEYS = ["arp:logs:{namespace}:texts","arp:logs:{namespace}:index","arp:logs:{namespace}:sizes","arp:logs:{namespace}:ages"]
MAX_LOG_BYTES = 16384
LONG_STEP_MS = 10000
SAVE_RUNNING_LOGS_MS = 2000
SEND_LOGS_MS = 250
MAX_WAITING_LOGS = 500
MAX_LOGS_IN_WRITE = 50

# Remote control for later workers (io/brokers/remote-control/)
CONTROL_KEY = "arp:control:"
EVENTS_HOLD_SECONDS = 3600
MAX_POOL_COMMANDS = 200
POOL_COMMAND_TARGETS = {
    "rate_limit": "task_name",
    "time_limit": "task_name",
    "cancel_consumer": "queue",
    "add_consumer": "queue",
}

# Messages that wait for their eta (io/brokers/redis/schedule.lua)
HELD_ONLY_ARGUMENT = "arpeggio_held_only"
SCHEDULE_QUEUES_KEY = "arp:eta:queues"

# The scripts in .lua files (scripts/generated/lua-scripts.ts)
_IO_BROKERS_THROTTLING_HAS_THROTTLE_LUA = r"""local function hasThrottle(rule) return string.find(rule or '', '^%d+ %d+ %d+ %d+ 2') ~= nil end
"""
_IO_BROKERS_THROTTLING_PACE_LUA = r"""local function openPace(stateKey, nowMs)
local state = cjson.decode(redis.call('GET', stateKey) or '{}')
if not state.nextMs or state.pacedUntilMs <= nowMs then return end
local pace = {awaitsTrial = state.starts <= 1}
local function dueMs() return math.max(state.nextMs, nowMs - (state.starts > 1 and 100 or 0)) end
function pace.waitMs() return state.left > 0 and 0 or math.max(0, math.ceil(dueMs() - nowMs)) end
function pace.allowed()
if dueMs() > nowMs then return state.left end
return state.left + state.size * (1 + math.floor((nowMs - dueMs()) / state.intervalMs))
end
function pace.record(messages)
state.left = state.left - messages
while state.left < 0 do
state.nextMs = dueMs() + math.max(state.intervalMs, state.starts == 0 and state.trialMs or 0)
state.starts, state.left = state.starts + 1, state.left + state.size
state.intervalMs = math.max(0.1, state.intervalMs / (1 + state.growth * state.starts))
end
redis.call('SET', stateKey, cjson.encode(state), 'KEEPTTL')
end
function pace.refund()
if state.starts > 0 then pace.record(-1) end
end
return pace
end
"""
_IO_BROKERS_QUEUE_RULES_LUA = _IO_BROKERS_THROTTLING_HAS_THROTTLE_LUA + _IO_BROKERS_THROTTLING_PACE_LUA + r"""local PAUSED_MS, FULL_MS = 1000, 250
local PERMIT_CHECK_BATCH_SIZE = 200
local RULES_TTL_SECONDS = 7 * 86400
local UNPACED_STARTS = 100000
local function paceOf(key, queue, time) return openPace(key .. ':throttled:' .. queue, time[1] * 1000 + time[2] / 1000) end
local function isPermitInUse(key, inFlight, tag)
return redis.call('HEXISTS', inFlight, tag) == 1 or redis.call('HEXISTS', inFlight, tag .. '!') == 1
or redis.call('SISMEMBER', string.match(key, '^(.*)arp:') .. 'arp:early:' .. inFlight, tag) == 1
end
local function countPermits(key, queue, maxInFlight, time)
local permits = key .. ':places:' .. queue
local count = redis.call('ZCARD', permits)
if count < maxInFlight then return count end
local checked = {}
for _, permit in ipairs(redis.call('ZRANGE', permits, 0, PERMIT_CHECK_BATCH_SIZE - 1)) do
local inFlight, tag = string.match(permit, '^([^\n]*)\n(.*)')
if not isPermitInUse(key, inFlight, tag) then
redis.call('ZREM', permits, permit)
count = count - 1
else
checked[#checked + 1] = time[1] .. '.' .. string.format('%06d', time[2])
checked[#checked + 1] = permit
end
end
if #checked > 0 and #checked < count * 2 then redis.pcall('ZADD', permits, unpack(checked)) end
return count
end
local function nextStart(key, queue, intervalUs, time)
local burst = math.max(1, math.floor(100 * 1000 / intervalUs))
local now = time[1] * 1000000 + time[2]
return math.max(tonumber(redis.call('GET', key .. ':next:' .. queue) or '0'), now - (burst - 1) * intervalUs), now
end
local function startsOf(key, queue, time)
local rule = redis.call('HGET', key, queue)
if not rule then return math.huge, 0 end
local paused, maxInFlight, intervalUs = string.match(rule, '^(%d+) (%d+) (%d+)')
maxInFlight, intervalUs = tonumber(maxInFlight or 0), tonumber(intervalUs or 0)
if (string.match(rule, '^} (%d)', -3) or string.match(rule, '^%d+ %d+ %d+ %d+ %d+ (%d) ') or paused) == '1' then return 0, PAUSED_MS end
local starts, waitMs = math.huge, 0
if hasThrottle(rule) then
local pace = paceOf(key, queue, time)
starts = pace and pace.allowed() or UNPACED_STARTS
if starts == 0 then return 0, math.max(10, math.min(pace.waitMs(), pace.waitMs() > PAUSED_MS and PAUSED_MS or FULL_MS)) end
end
if maxInFlight > 0 then
starts = math.min(starts, math.max(0, maxInFlight - countPermits(key, queue, maxInFlight, time)))
if starts == 0 then return 0, FULL_MS end
end
if intervalUs > 0 then
local first, now = nextStart(key, queue, intervalUs, time)
starts = math.min(starts, math.max(0, math.floor((now - first) / intervalUs) + 1))
if starts == 0 then waitMs = math.min(math.ceil((first - now) / 1000), PAUSED_MS) end
if starts == 0 and intervalUs < 100 * 1000 then waitMs = math.max(waitMs, 100 / 2) end
end
return starts, waitMs
end
local function countTaken(key, queue, count)
redis.call('HINCRBY', key .. ':taken', queue, count)
end
local function recordStarts(key, queue, time, inFlight, tags)
local rule = redis.call('HGET', key, queue)
if not rule or #tags == 0 then return end
local _, maxInFlight, intervalUs = string.match(rule, '^(%d+) (%d+) (%d+)')
maxInFlight, intervalUs = tonumber(maxInFlight or 0), tonumber(intervalUs or 0)
local pace = hasThrottle(rule) and paceOf(key, queue, time)
if pace then pace.record(#tags) end
if maxInFlight > 0 then
local permits = key .. ':places:' .. queue
for _, tag in ipairs(tags) do redis.call('ZADD', permits, time[1], inFlight .. '\n' .. tag) end
redis.call('EXPIRE', permits, RULES_TTL_SECONDS)
end
if intervalUs > 0 then
local first = nextStart(key, queue, intervalUs, time) + #tags * intervalUs
redis.call('SET', key .. ':next:' .. queue, string.format('%.0f', first), 'EX', RULES_TTL_SECONDS)
end
end
"""
_IO_BROKERS_ISO_TIME_LUA = r"""local function isoTimeMs(text)
if type(text) ~= 'string' then return end
local year, month, day, hour, minute, second, zone = string.match(text, '^(%d%d%d%d)-(%d%d)-(%d%d)T(%d%d):(%d%d):(%d%d%.?%d*)(.+)')
local sign, hours, minutes = string.match(zone == 'Z' and '+00:00' or zone or '', '^([-+])(%d%d):?(%d%d)$')
if not sign or tonumber(second) > 61 then return end
year, month = tonumber(month) < 3 and year - 1 or tonumber(year), (month + 9) % 12
local leapDays = math.floor(year / 4) - math.floor(year / 100) + math.floor(year / 400)
local days = year * 365 + leapDays + math.floor((153 * month + 2) / 5) + day - 719469
return math.ceil((((days * 24 + hour) * 60 + minute - (sign .. '1') * (hours * 60 + minutes)) * 60 + second) * 1000)
end
"""
_IO_BROKERS_REVOKES_DISCARDS_LUA = _IO_BROKERS_ISO_TIME_LUA + r"""local function stampMembers(name, values)
local members = {}
for _, value in ipairs(type(values) == 'table' and values or {values}) do
local isExact = type(value) == 'string' or type(value) == 'number' and math.abs(value) < 1e14
if isExact then members[#members + 1] = '\n' .. cjson.encode({name, value}) end
end
return members
end
local function replacedCallMember(id) return '\nreplaced ' .. id end
local function headersIn(text)
local isJson, message = pcall(cjson.decode, text)
message = isJson and type(message) == 'table' and (message[1] or message)
return type(message) == 'table' and type(message.headers) == 'table' and message.headers or {}
end
local function findValue(text, field, pattern)
local _, at = string.find(text, field, 1, true)
return at and string.match(text, pattern, at + 1)
end
local function taskIdIn(text)
local id = findValue(text, '"id":', '^%s*"([^"]*)"') or findValue(text, '"correlation_id":', '^%s*"([^"]*)"')
if id and string.find(id, '\\', 1, true) then id = headersIn(text).id end
return type(id) == 'string' and id
end
local function holdsRevoke(store, member, cutoffField)
local revokedMs = tonumber(redis.call('ZSCORE', store.prefix .. 'arp:eta:revoked', member))
if not revokedMs or revokedMs < store.nowMs - 604800000 then return false end
if revokedMs > store.nowMs - 10800000 then return true end
return revokedMs > (store.cutoffMs or tonumber(redis.call('HGET', store.prefix .. 'arp:revoke-cutoffs', cutoffField)) or 0)
end
local function hasRevokedHeader(store, text, queue)
local mayHave = findValue(text, '"stamped_headers":', '^%s*%[%s*"') or findValue(text, '"arpeggio_replaced_calls":', '^%s*"')
if not mayHave then return false end
local function listIn(value) return type(value) == 'table' and value or {} end
local headers, cutoffField = headersIn(text), 'headers\n' .. queue
for _, name in ipairs(listIn(headers.stamped_headers)) do
for _, member in ipairs(stampMembers(name, listIn(headers.stamps)[name])) do
if holdsRevoke(store, member, cutoffField) then return true end
end
end
local isJson, calls = pcall(cjson.decode, headers['arpeggio_replaced_calls'])
for _, call in ipairs(listIn(isJson and calls)) do
local id = listIn(call)[2]
if type(id) == 'string' and holdsRevoke(store, replacedCallMember(id), cutoffField) then return true end
end
return false
end
local function isRevokedMessage(store, text, queue, id)
id = id or taskIdIn(text)
if id and store.hasMarks and redis.call('ZSCORE', store.prefix .. 'arp:marked', id) then return true end
return store.hasRevokes and (id and holdsRevoke(store, id, queue) or hasRevokedHeader(store, text, queue))
end
local function recordDiscard(store, text, queue)
local key, id = store.prefix .. 'arp:discarded:' .. queue, taskIdIn(text)
local isStored = id and (redis.call('ZSCORE', store.prefix .. 'arp:eta:revoked', id)
or redis.call('ZSCORE', store.prefix .. 'arp:revoke-marks:' .. queue, id))
if not isStored then return end
redis.pcall('ZADD', key, string.format('%.0f', store.nowMs), id)
redis.call('PEXPIRE', key, 604800000)
end
local function hasExpired(text, workerNowMs)
local expires = workerNowMs and findValue(text, '"expires":', '^%s*"([^"]*)"')
local expiresMs = expires and isoTimeMs(expires)
return expiresMs and expiresMs < workerNowMs and headersIn(text).expires == expires
end
"""
_IO_REDIS_BOUNDED_WRITES_LUA = r"""local mayRefuseMidway = redis.REPL_ALL == nil
local function requireMemory(key)
if mayRefuseMidway then redis.call('SET', key .. ':arp-probe', '', 'XX') end
end
local function allowBoundedWrites(key) redis.pcall('DEL', key .. ':arp-probe') end
"""
_IO_REDIS_RESERVE_LUA = _IO_REDIS_BOUNDED_WRITES_LUA + r"""local function isRedisFull(key)
local reply = redis.pcall('SET', key .. ':arp-probe', '', 'XX')
if type(reply) ~= 'table' or not reply.err then return false end
for wording in string.gmatch('OOM command not allowed|command not allowed when used memory|command not allowed under OOM prevention|DB capacity quota exceeded|Out of memory', '[^|]+') do
if string.find(reply.err, wording, 1, true) then return true end
end
return false
end
local function readMemory()
local info = redis.pcall('INFO', 'memory')
local function bytes(field) return type(info) == 'string' and tonumber(string.match(info, '\n' .. field .. ':(%d+)')) or 0 end
return bytes('used_memory') - bytes('mem_not_counted_for_evict') - bytes('mem_clients_normal'), bytes('maxmemory')
end
local function useReserve(key, fraction)
if not isRedisFull(key) then return true end
requireMemory(key)
local used, limit = readMemory()
if limit == 0 or used > limit + math.min(limit / 10, 64 * 1024 * 1024) * (fraction or 1) then return false end
allowBoundedWrites(key)
return true
end
"""
_IO_BROKERS_RABBITMQ_IN_FLIGHT_CALLS_LUA = _IO_REDIS_RESERVE_LUA + r"""local inFlight, index = KEYS[1] or '', KEYS[2]
local worker, request = cjson.decode(ARGV[1]), cjson.decode(ARGV[2])
local prefix = worker.prefix
local RELEASED = '!'
local HELD_SECONDS = '604800'
local time
local function serverTime()
time = time or redis.call('TIME')
return time
end
local function now() return request.now or serverTime()[1] end
local function callOrAllow(allow, ...)
local reply = redis.pcall(...)
if type(reply) ~= 'table' or not reply.err then return reply end
allow(inFlight)
return redis.call(...)
end
local function sharedKeyOf(message) return prefix .. 'arp:call:' .. message.call end
local function queueKeyOf(message) return prefix .. 'arp:call:' .. message.call .. '@' .. message.queue end
local queueMarks = {}
local function markOf(queue)
queueMarks[queue] = queueMarks[queue] or '@' .. string.sub(redis.sha1hex(queue), 1, 8)
return queueMarks[queue]
end
local function stateIn(text)
if not text then return {} end
local kind, flags, holderRecord, tag = string.match(text, '^(%a+)([^\n]*)\n([^\n]*)\n(.*)')
local mark, afterMark = string.match(holderRecord, '^(@%x+) (.*)')
return {
text = text, isHeld = kind == 'Held', over = kind == 'Over' and tonumber(flags), flags = flags,
mark = mark or string.match(flags, '@%x+'), inFlight = afterMark or holderRecord, tag = tag,
}
end
local function readState(message)
local sharedText, queueText = unpack(redis.call('MGET', sharedKeyOf(message), queueKeyOf(message)))
local state = stateIn(sharedText)
local mark = state.mark
local isShared = mark == markOf(message.queue) or not (mark or queueText)
message.key = isShared and sharedKeyOf(message) or queueKeyOf(message)
return isShared and state or stateIn(queueText)
end
local function hasFlag(state, flag) return state.isHeld and string.find(state.flags, flag, 1, true) end
local function isOwn(state, message) return state.tag == message.tag and state.inFlight == inFlight end
local function requeueSourceOf(state)
if not state.isHeld then return nil end
if redis.call('HEXISTS', state.inFlight, state.tag) == 1 then return hasFlag(state, 'bookReturns') and 'Book' or 'RabbitMQ' end
return redis.call('HEXISTS', state.inFlight, state.tag .. RELEASED) == 1 and 'Book' or nil
end
local function heldTextOf(message)
return ((worker.bookReturns or message.isLined) and 'Held bookReturns ' or 'Held ')
.. (worker.resultIsLast and not message.hasOldResult and 'resultIsLast ' or '') .. markOf(message.queue) .. '\n' .. inFlight .. '\n' .. message.tag
end
local function recordHeld(message)
local text = heldTextOf(message)
if message.key or not redis.call('SET', sharedKeyOf(message), text, 'EX', HELD_SECONDS, 'NX') then
if not message.key then readState(message) end
redis.call('SET', message.key, text, 'EX', HELD_SECONDS)
end
end
"""
_IO_RESULTS_REDIS_STORED_STATUS_LUA = r"""local function storedStatus(key)
local head = redis.call('GETRANGE', key, 0, 63)
return string.match(head, '^{%s*"status":%s*"([^"]*)"'), string.byte(head) == 0
end
"""
_IO_BROKERS_RABBITMQ_IN_FLIGHT_COPIES_LUA = _IO_RESULTS_REDIS_STORED_STATUS_LUA + r"""local COPIES_SECONDS = 600
local SENDING_SECONDS = 86400
local function copiesKeyOf(message) return prefix .. 'arp:copies-begun:' .. message.call end
local function lossKeyOf(message) return prefix .. 'arp:lost:' .. string.match(message.call, '^(.*)#') end
local function lossesOf(message)
local losses = {}
for _, headers in ipairs(redis.call('LRANGE', lossKeyOf(message), 0, -1)) do
if (cjson.decode(headers).arpeggio_lost_from or message.queue) == message.queue then losses[#losses + 1] = headers end
end
return losses
end
local function forgetLosses(message)
for _, headers in ipairs(lossesOf(message)) do redis.call('LREM', lossKeyOf(message), 1, headers) end
end
local function isSecondSending(message)
if not message.sending then return false end
local key = prefix .. 'arp:first-copy:' .. message.queue .. ':' .. string.match(message.call, '^(.*)#')
return not redis.call('SET', key, message.sending, 'NX', 'EX', SENDING_SECONDS) and redis.call('GET', key) ~= message.sending
end
local function hasFinalResult(message)
local status = storedStatus(worker.results .. message.id)
return status == 'SUCCESS' or status == 'FAILURE' or status == 'REVOKED'
end
local function isEndedByResult(message, state)
local wasHeld = hasFlag(state, 'resultIsLast') and (message.endsWithResult or message.isFromExchange and state.mark)
local isRepeated = message.isResent and message.endsWithResult and worker.resultIsLast and not state.text
return (wasHeld or isRepeated) and hasFinalResult(message)
end
local function copiesOf(message) return tonumber(redis.call('GET', copiesKeyOf(message)) or 0) end
local function refusalOfCopy(message, state, requeueSource)
if requeueSource == 'RabbitMQ' then
if not hasFlag(state, 'isAwaited') then
redis.call('SET', message.key, 'Held' .. state.flags .. ' isAwaited\n' .. state.inFlight .. '\n' .. state.tag, 'KEEPTTL')
end
return {verdict = 'Held'}
end
if requeueSource then return {verdict = 'Copy'} end
if state.over or isEndedByResult(message, state) then
forgetLosses(message)
return {verdict = 'Ended'}
end
local copies = copiesOf(message)
if copies > (message.knownCopies or 0) then return {verdict = 'Unsure', copies = copies} end
local headers = not message.knowsLoss and table.remove(lossesOf(message))
if headers then return {verdict = 'Lost', headers = headers} end
end
local function recordCopyStarted(message)
forgetLosses(message)
redis.call('INCR', copiesKeyOf(message))
redis.call('EXPIRE', copiesKeyOf(message), COPIES_SECONDS)
redis.call('SET', prefix .. 'arp:last-copy', table.concat(serverTime(), '.'), 'EX', COPIES_SECONDS)
end
"""
_IO_BROKERS_REDIS_WAKE_WORKER_LUA = r"""local function wakeWorker(wakeList, ttlSeconds)
if redis.call('LPUSH', wakeList, '1') == 1 then redis.call('EXPIRE', wakeList, ttlSeconds or 86400)
else redis.call('LTRIM', wakeList, 0, 64 - 1) end
end
"""
_IO_BROKERS_KEYED_QUEUES_STORE_LUA = r"""local function openStore(keyQueues, prefix, queue, rule, time)
local base, call, format = prefix .. 'arp:lines:' .. queue .. '$', redis.call, string.format
local texts, order, namesakes = base .. 'texts', base .. 'order', base .. 'namesakes'
local nowUs = time[1] * 1000000 + time[2]
local now = math.floor(nowUs / 1000)
local function digits(number) return format('%d', number) end
local paused, maxInFlight, intervalUs, maxBytes, keyRulesText =
string.match(rule or '', '^%d+ %d+ %d+ %d+ %d+ (%d) (%d+) (%d+) (%d+) (.*})')
maxInFlight, intervalUs = tonumber(maxInFlight or 0), tonumber(intervalUs or 0)
keyQueues.isPaused = paused == '1' and string.byte(rule, -1) ~= 48
local fields = {
'sorting', 'limits', 'number', 'roundEnd', 'bytes', 'lined', 'merged', 'mergedSince', 'maxPriority', 'keyed', 'missingKey',
}
local state, stored = {}, call('HMGET', base .. 'state', unpack(fields))
for at, name in ipairs(fields) do
stored[at] = at <= 2 and (stored[at] or '') or tonumber(stored[at] or 0)
state[name] = stored[at]
end
local function readField(name)
state[name] = tonumber(call('HGET', base .. 'state', name) or 0)
fields[#fields + 1], stored[#stored + 1] = name, state[name]
return state[name]
end
local function nextNumber()
state.number = state.number + 1
return state.number
end
local writes = {}
local function callLater(command, key, field, value)
local write = writes[key]
if not write or write[1] ~= command or #write > 1000 then
write = {command, key}
writes[key], writes[#writes + 1] = write, write
end
local length = #write
write[length + 1], write[length + 2] = field, value
end
local function sendWrites()
for _, write in ipairs(writes) do call(unpack(write)) end
writes = {}
end
local function entryOf(entryId)
local entry = call('HGET', texts, entryId)
if not entry then return end
local at = string.find(entry, '\n', 1, true)
local head = cjson.decode(string.sub(entry, 1, at - 1))
return {id = entryId, key = head[1], ending = head[2], attempt = head[3], call = head[4], text = string.sub(entry, at + 1)}
end
local function storeEntry(entry, taskId)
local value = cjson.encode({entry.key, entry.ending, entry.attempt, entry.call}) .. '\n' .. entry.text
entry.id = taskId
while call('HSETNX', texts, entry.id, value) == 0 do entry.id = taskId .. format('\n%014d', nextNumber()) end
if entry.id ~= taskId then call('ZADD', namesakes, '0', entry.id) end
call('ZADD', order, digits(entry.score), entry.id)
state.bytes = state.bytes + #entry.text
end
local function deleteEntry(entry, write)
write = write or keyQueues.defersDeletions and callLater or call
write('HDEL', texts, entry.id)
write('ZREM', order, entry.id)
if string.find(entry.id, '\n', 1, true) then call('ZREM', namesakes, entry.id) end
state.bytes = state.bytes - #entry.text
end
function keyQueues.entryIdsOf(taskId, maxEntries)
local entryIds = call('ZREVRANGEBYLEX', namesakes, '(' .. taskId .. '\v', '[' .. taskId .. '\n', 'LIMIT', 0, maxEntries)
if #entryIds < maxEntries and call('HEXISTS', texts, taskId) == 1 then entryIds[#entryIds + 1] = taskId end
return entryIds
end
function keyQueues.count() return call('HLEN', texts) end
function keyQueues.hasCapacity() return state.bytes < tonumber(maxBytes or 0) end
function keyQueues.freeBytes() return math.max(0, tonumber(maxBytes or 0) - state.bytes) end
keyQueues.parkerKey = base .. 'parker'
function keyQueues.needsParker()
return keyQueues.hasCapacity() and not keyQueues.hasWorkLeft and call('EXISTS', keyQueues.parkerKey) == 0
end
keyQueues.base, keyQueues.state, keyQueues.entryOf = base, state, entryOf
function keyQueues.close()
local changes = {}
for at, name in ipairs(fields) do
if state[name] ~= stored[at] then
changes[#changes + 1] = name
changes[#changes + 1] = at <= 2 and state[name] or digits(state[name])
stored[at] = state[name]
end
end
if #changes > 0 and not keyQueues.isRemoved then call('HSET', base .. 'state', unpack(changes)) end
if keyQueues.writingKey then call('DEL', keyQueues.writingKey) end
end
return {
prefix = prefix, queue = queue, base = base, textsKey = texts, orderKey = order, state = state,
now = now, nowUs = nowUs,
maxInFlight = maxInFlight, intervalUs = intervalUs,
keyRulesText = keyRulesText,
RANK = 2 ^ 44, NO_KEY = '', UNREADABLE = '?',
digits = digits, readField = readField, nextNumber = nextNumber, callLater = callLater, sendWrites = sendWrites,
entryOf = entryOf, storeEntry = storeEntry, deleteEntry = deleteEntry,
}
end
"""
_IO_BROKERS_KEYED_QUEUES_READ_MESSAGE_LUA = r"""local function openMessageReader(store)
local format = string.format
local NO_KEY, UNREADABLE = store.NO_KEY, store.UNREADABLE
local MAX_BODY_BYTES = 1024 * 1024
local MAX_KEY_BYTES = 200
local LONG_NUMBER = string.rep('%d', 16)
local sixBits
local threeBytes = setmetatable({}, {__index = function(known, four)
local a, b, c, d = string.byte(four, 1, 4)
local bits = sixBits[a] * 262144 + sixBits[b] * 4096 + sixBits[c] * 64 + sixBits[d]
local bytes = string.char(math.floor(bits / 65536), math.floor(bits / 256) % 256, bits % 256)
known[four] = d == 61 and string.sub(bytes, 1, c == 61 and 1 or 2) or bytes
return known[four]
end})
local SHORT_ENDINGS = {['YWxsYmFja3MiOm51bGwsImVycmJhY2tzIjpudWxsLCJjaGFpbiI6bnVsbCwiY2hvcmQiOm51bGx9XQ=='] = 'allbacks":0}]', ['Y2FsbGJhY2tzIjpudWxsLCJlcnJiYWNrcyI6bnVsbCwiY2hhaW4iOm51bGwsImNob3JkIjpudWxsfV0='] = 'callbacks":0}]', ['ImNhbGxiYWNrcyI6bnVsbCwiZXJyYmFja3MiOm51bGwsImNoYWluIjpudWxsLCJjaG9yZCI6bnVsbH1d'] = '"callbacks":0}]', ['cyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ=='] = 's":0}]', ['a3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0='] = 'ks":0}]', ['Y2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d'] = 'cks":0}]'}
local function fromBase64(text)
if not sixBits then
sixBits = {[43] = 62, [47] = 63, [61] = 0}
for at = 0, 25 do sixBits[65 + at], sixBits[97 + at] = at, 26 + at end
for at = 0, 9 do sixBits[48 + at] = 52 + at end
end
local ending = #text % 4 == 0 and SHORT_ENDINGS[string.sub(text, -80)]
return string.gsub(ending and string.sub(text, 1, -81) or text, '....', threeBytes) .. (ending or '')
end
local function decodeExactly(text)
if not (string.find(text, LONG_NUMBER) or string.find(text, '[]', 3, true)) then return cjson.decode(text) end
local function long(number) return #number > 15 and string.find(number, '^%-?%d+$') and '"\\u0001' .. number .. '"' end
local unquoted = string.gsub(text, '\\[\\"]', {['\\\\'] = '\\u005c', ['\\"'] = '\\u0022'})
return cjson.decode((string.gsub(unquoted, '([^"]*)("?[^"]*"?)', function(between, quoted)
return string.gsub(string.gsub(between, '[-+.%deE]+', long), '%[%]', '"\\u0001[]"') .. quoted
end)))
end
local function canonical(value)
local kind = type(value)
if kind == 'number' then return format(value % 1 == 0 and math.abs(value) < 1e17 and '%.0f' or '%.17g', value) end
if kind == 'string' and string.byte(value) == 1 then return string.sub(value, 2) end
if kind ~= 'table' then return cjson.encode(value) end
if next(value) == nil then return '{}' end
local parts = {}
for name, each in pairs(value) do
if type(name) == 'number' then parts[name] = canonical(each) else parts[#parts + 1] = cjson.encode(name) .. ':' .. canonical(each) end
end
if value[1] ~= nil then return '[' .. table.concat(parts, ',') .. ']' end
table.sort(parts)
return '{' .. table.concat(parts, ',') .. '}'
end
local function canonicalArguments(all) return '{"args":' .. canonical(all.args) .. ',"kwargs":' .. canonical(all.kwargs) .. '}' end
local function markWholeFloats(text)
if not (string.find(text, '%.0+[%s,%]}]') or string.find(text, '[eE][-+]?%d+[%s,%]}]')) then return end
local marked = string.gsub(text, '%f[%w.]%d+[.eE][-+.%deE]*%f[%s,%]}]', function(number)
return (tonumber(number) or 0.5) % 1 == 0 and '0.5'
end)
return marked ~= text and marked or nil
end
local function tableIn(value) return type(value) == 'table' and value or {} end
local function isDoubtful(value)
if type(value) ~= 'table' then return type(value) == 'number' and math.abs(value) >= 1e14 end
for _, each in pairs(value) do
if isDoubtful(each) then return true end
end
return next(value) == nil
end
local function argumentsOf(message, decode)
if message[decode] then return message[decode] end
local envelope = message.envelope
assert(envelope['content-type'] == 'application/json' and type(message.headers.compression) ~= 'string')
assert(#envelope.body <= MAX_BODY_BYTES * 4 / 3)
message.body = message.body or tableIn(envelope.properties).body_encoding == 'base64' and fromBase64(envelope.body) or envelope.body
local body = decode(message.body)
message[decode] = {args = tableIn(body[1] or body.args), kwargs = tableIn(body[2] or body.kwargs)}
return message[decode]
end
local function allArgumentsOf(message)
local all = argumentsOf(message, cjson.decode)
local isExact = not (next(all.args) and isDoubtful(all.args) or next(all.kwargs) and isDoubtful(all.kwargs))
return isExact and all or argumentsOf(message, decodeExactly)
end
local function valueAt(message, path, isExact)
local value = message.task
if path[1] == 'headers' then value = isExact and tableIn(decodeExactly(message.text).headers) or message.headers end
if path[1] == 'args' or path[1] == 'kwargs' then value = argumentsOf(message, isExact and decodeExactly or cjson.decode)[path[1]] end
for at = 2, #path do
local step, within = path[at], tableIn(value)
value = within[type(step) == 'number' and (step < 0 and #within + 1 + step or step + 1) or step]
assert(type(value) ~= 'table' or not value['arpeggio.dev/mark'])
end
if not isExact and isDoubtful(value) then return valueAt(message, path, true) end
if value ~= cjson.null then return value end
end
local function firstValueOf(message, rule)
if not rule.fallbackKeys then return valueAt(message, rule.key) end
local isReadable = true
for _, path in ipairs({rule.key, unpack(rule.fallbackKeys)}) do
local isRead, value = pcall(valueAt, message, path)
if isRead and value ~= nil then return value end
isReadable = isReadable and isRead
end
assert(isReadable)
end
local function withMarkedFloats(message, inHeaders)
local marked = markWholeFloats(inHeaders and message.text or message.body or '')
if not marked then return end
local copy = {text = message.text, envelope = message.envelope, headers = message.headers, task = message.task, body = message.body}
if inHeaders then copy.text, copy.headers = marked, decodeExactly(marked).headers else copy.body = marked end
return copy
end
local function withKeyPositions(message)
local position = 0
local unquoted = string.gsub(message.body, '\\[\\"]', {['\\\\'] = '\\u005c', ['\\"'] = '\\u0022'})
local body = string.gsub(unquoted, '"([^"]*)"(%s*:?)', function(name, after)
position = position + 1
return string.byte(after, -1) == 58 and '"\\u0002' .. name .. '":' .. position .. ',"' .. name .. '":'
end)
return {text = message.text, envelope = message.envelope, headers = message.headers, task = message.task, body = body}
end
local function textOf(value) return type(value) == 'string' and string.byte(value) ~= 1 and value or canonical(value) end
local function keyOf(message, rule)
if not rule.key then return NO_KEY end
local isRead, value = pcall(firstValueOf, message, rule)
if not isRead or not message.envelope.body then return UNREADABLE end
if value == nil then return NO_KEY end
local text = textOf(value)
if #text <= MAX_KEY_BYTES then return '=' .. text end
return '=' .. string.gsub(string.sub(text, 1, MAX_KEY_BYTES / 2), '[\192-\255][\128-\191]*$', '') .. '…' .. redis.sha1hex(text)
end
""" + _IO_BROKERS_ISO_TIME_LUA + r"""local clockOffsetMs
local function etaOf(headers)
local etaMs = isoTimeMs(headers.eta)
if not etaMs then return nil end
clockOffsetMs = clockOffsetMs or tonumber(redis.call('GET', store.prefix .. 'arp:clock')) or 0
return etaMs + clockOffsetMs
end
local function isLaterAttempt(headers)
local id = headers['arpeggio_key'] and (tableIn(headers['arpeggio_step_id'])[1] or headers.id)
return type(id) == 'string' and (tonumber(string.sub(id, -5), 16) or 0) % 262144 >= 4
end
local function readMessage(text)
local isJson, envelope = pcall(cjson.decode, text)
envelope = tableIn(isJson and envelope)
local headers = tableIn(envelope.headers)
local task = tableIn(headers['arpeggio_given_values'])[2] or headers.task
local id, retries = type(headers.id) == 'string' and headers.id ~= '' and headers.id or nil, tonumber(headers.retries) or 0
if not (retries % 1 == 0 and retries > 0 and retries < 1e9) then retries = 0 end
return {
text = text, envelope = envelope, headers = headers, id = id, retries = retries,
task = type(task) == 'string' and task or nil,
attempt = id and id .. '.' .. (retries == 0 and '0' or retries) or '',
isRetry = retries > 0 or type(headers['arpeggio_unique']) == 'string' or isLaterAttempt(headers),
body = false, [cjson.decode] = false,
}
end
local function isSentBack(headers, tag)
local isYielded = headers['arpeggio_yielded'] == tag
local isRequeued = headers.redelivered == true and (isYielded or not headers['arpeggio_deaths'])
return isYielded or isRequeued, isRequeued
end
local function findField(text, name, pattern)
local at = 0
while true do
at = select(2, string.find(text, name .. '"', at + 1, true))
if not at then return end
local from, to = string.match(text, '^%s*:%s*()' .. pattern .. '()', at + 1)
if from and string.byte(text, at - #name - 1) == 34 then return from, to end
end
end
local function withField(text, name, json)
local from, to = findField(text, name, '"[^"]*"')
return from and string.byte(text, to - 2) ~= 92 and string.sub(text, 1, from - 1) .. json .. string.sub(text, to)
end
local function withHeader(text, name, value)
local json = cjson.encode(value)
local replaced = withField(text, name, json)
local at = not replaced and findField(text, 'headers', '{')
return at and string.sub(text, 1, at) .. '"' .. name .. '":' .. json .. ',' .. string.sub(text, at + 1) or replaced or text
end
return {
decodeExactly = decodeExactly, canonical = canonical, canonicalArguments = canonicalArguments, tableIn = tableIn, isDoubtful = isDoubtful,
allArgumentsOf = allArgumentsOf, firstValueOf = firstValueOf, textOf = textOf, keyOf = keyOf, etaOf = etaOf,
withMarkedFloats = withMarkedFloats, withKeyPositions = withKeyPositions, readMessage = readMessage, isSentBack = isSentBack,
withField = withField, withHeader = withHeader,
}
end
"""
_IO_BROKERS_KEYED_QUEUES_KEY_ENCODINGS_LUA = r"""local function openKeyEncodings(keyQueues, store, messages)
local UNREADABLE = store.UNREADABLE
local UUID = '^' .. string.rep('%x', 8) .. string.rep('%-%x%x%x%x', 4) .. string.rep('%x', 8) .. '$'
local function untagged(text)
if string.byte(text) ~= 123 then return end
local hex = string.match(text, '^{"__type__":"uuid","__value__":{"hex":"(%x+)"}}$')
if hex then return (string.gsub(hex, '^(........)(....)(....)(....)', '%1-%2-%3-%4-')) end
local kind, value = string.match(text, '^{"__type__":"(%a+)","__value__":"([%w.:+-]+)"}$')
if kind == 'decimal' or kind == 'date' or kind == 'datetime' or kind == 'time' then return value end
end
local function tagged(text)
if not string.find(text, '^[%x-][%x.:+T-]*$') then return end
if #text == 36 and string.find(text, UUID) then
return '{"__type__":"uuid","__value__":{"hex":"' .. string.gsub(text, '%-', '') .. '"}}'
end
local kind = tonumber(text) and 'decimal'
or string.find(text, '^%d%d%d%d%-%d%d%-%d%d$') and 'date'
or string.find(text, '^%d%d%d%d%-%d%d%-%d%dT') and 'datetime'
or string.find(text, '^%d%d:%d%d:%d%d') and 'time'
return kind and '{"__type__":"' .. kind .. '","__value__":"' .. text .. '"}'
end
local otherEncodings = {}
local function otherEncodingOf(key)
if not string.find(key, '^=[%x{-]') then return nil end
if otherEncodings[key] == nil then
local text = string.sub(key, 2)
local other = untagged(text) or tagged(text)
otherEncodings[key] = other and '=' .. other or false
end
return otherEncodings[key] or nil
end
local function plainKeyOf(key) return string.byte(key, 2) == 123 and otherEncodingOf(key) or key end
local function encodingsOf(value)
local original, text = messages.canonical(value), messages.textOf(value)
text = untagged(text) or text
local encodings = {original}
local asJson = (text == 'true' or text == 'false' or string.find(text, '^[%[{]') or tonumber(text)) and text
for _, encoding in ipairs({cjson.encode(text), asJson or false, tagged(text) or false}) do
if encoding and encoding ~= original then encodings[#encodings + 1] = encoding end
end
return encodings
end
local function callNamesOf(message, key, rule)
if key == UNREADABLE then return end
local isRead, value = pcall(rule.key and messages.firstValueOf or messages.allArgumentsOf, message, rule)
if not isRead or value == nil then return nil, isRead end
local names, encodings = {}, rule.key and encodingsOf(value) or {messages.canonicalArguments(value)}
for _, encodedKey in ipairs({key, otherEncodingOf(key)}) do
local head = cjson.encode({message.task, encodedKey})
for _, encoding in ipairs(encodings) do names[#names + 1] = redis.sha1hex(head .. encoding) end
end
return names
end
keyQueues.otherEncodingOf, keyQueues.plainKeyOf = otherEncodingOf, plainKeyOf
return {otherEncodingOf = otherEncodingOf, plainKeyOf = plainKeyOf, callNamesOf = callNamesOf}
end
"""
_IO_BROKERS_KEYED_QUEUES_APPLICATION_HEADERS_LUA = r"""local function openApplicationHeaders(messages)
local function isListed(list, name)
return string.find(list, ' ' .. name .. ' ', 1, true) ~= nil and not string.find(name, ' ', 1, true)
end
local function normalized(text) return (string.gsub(string.lower(text), '%-', '_')) end
local function isIgnoredHeader(name, rule)
if not rule.ignored then
rule.ignored, rule.prefixes = ' arpeggio_* x_arpeggio_* x_death x_first_death_* x_last_death_* x_delivery_count x_acquired_count x_delay traceparent tracestate b3 x_b3_* sentry_* x_datadog_* uber_trace_id ot_tracer_* x_amzn_trace_id x_cloud_trace_context newrelic x_newrelic_* elasticapm elastic_apm_traceparent x_instana_* x_dynatrace sw8* request_id x_request_id correlation_id x_correlation_id celery_parent_id baggage.sentry_* baggage.llmobs.* baggage.session.id baggage.request_id baggage.correlation_id __django_structlog__.request_id __django_structlog__.correlation_id __django_structlog__.ip __django_structlog__.task_id __django_structlog__.parent_task_id __django_structlog__.command_id __django_structlog__.parent_command_id ' .. normalized(table.concat(rule.ignoreHeaders or {}, ' ')) .. ' ', {}
for prefix in string.gmatch(rule.ignored, ' (%S*)%*') do rule.prefixes[#rule.prefixes + 1] = prefix end
end
for _, prefix in ipairs(rule.prefixes) do
if string.find(name, prefix, 1, true) == 1 then return true end
end
return isListed(rule.ignored, name)
end
local function kindOf(name, rule)
local normal = normalized(name)
return isIgnoredHeader(normal, rule) and 'Ignored' or isListed(' stamps headers ', name) and 'Nesting'
or isListed(' baggage __django_structlog__ ', normal) and 'Context' or 'Plain'
end
local function isObject(value) return type(value) == 'table' and value[1] == nil end
local function trimmed(text) return string.match(text, '^%s*(.*%S)') or '' end
local function collectHeader(name, value, rule, found)
if value == cjson.null or name == 'stamps' and type(value) == 'table' and next(value) == nil then return end
local kind = rule.kinds[name] or kindOf(name, rule)
rule.kinds[name] = kind
if kind == 'Ignored' then return end
if kind ~= 'Plain' and isObject(value) then
for inner, each in pairs(value) do collectHeader(kind == 'Context' and name .. '.' .. inner or inner, each, rule, found) end
elseif kind == 'Context' and type(value) == 'string' then
for member, text in string.gmatch(value .. ',', '([^,=]*)=?([^,]*),') do
member, text = trimmed(member), trimmed(text)
if member ~= '' or text ~= '' then collectHeader(name .. '.' .. member, text, rule, found) end
end
elseif not (found.isMarked and type(value) == 'string') then
found.isDoubtful = found.isDoubtful or messages.isDoubtful(value)
found.mayHaveFloats = found.mayHaveFloats or type(value) ~= 'string'
found.lines[redis.sha1hex(messages.canonical(value)) .. cjson.encode(name)] = true
end
end
local isProtocol = setmetatable({}, {__index = function(known, name)
known[name] = isListed(' lang task id shadow eta expires group group_index retries timelimit root_id parent_id argsrepr kwargsrepr origin ignore_result replaced_task_nesting stamped_headers compression redelivered periodic_task_name meth chord chain callbacks errbacks reply_to delivery_info hostname time_limit soft_time_limit ', tostring(name))
return known[name]
end})
local function collectHeaders(headers, rule, found)
for name, value in pairs(headers) do
if not isProtocol[name] then collectHeader(tostring(name), value, rule, found) end
end
return found
end
local function collectFloats(message, rule, lines)
local marked = messages.withMarkedFloats(message)
rule.paths = rule.paths or {rule.key, unpack(rule.fallbackKeys or {})}
for _, path in ipairs(rule.paths) do
if path[1] == 'headers' then marked = messages.withMarkedFloats(marked or message, true) or marked end
end
if not marked then return end
local read = rule.key and messages.firstValueOf or messages.allArgumentsOf
local value = read(message, rule)
local text = type(value) ~= 'string' and messages.canonical(read(marked, rule))
if text and text ~= messages.canonical(value) then lines[redis.sha1hex(text) .. 'false'] = true end
end
local function hasKeyOrder(value, unordered)
if type(value) ~= 'table' then return false end
if value.__type__ and value.__value__ then return hasKeyOrder(value.__value__) end
if value ~= unordered and value[1] == nil and next(value, (next(value))) ~= nil then return true end
for _, each in pairs(value) do
if hasKeyOrder(each) then return true end
end
return false
end
local function listKeys(value, keys, unordered)
if type(value) ~= 'table' then return keys end
local names = {}
for name in pairs(value) do
if type(name) == 'string' and value['\2' .. name] then names[#names + 1] = name end
end
table.sort(names, value ~= unordered and function(one, other) return value['\2' .. one] < value['\2' .. other] end or nil)
for _, name in ipairs(names) do
keys[#keys + 1] = cjson.encode(name)
listKeys(value[name], keys)
end
for _, each in ipairs(value) do listKeys(each, keys) end
return keys
end
local function collectKeyOrder(message, rule, lines)
local read = rule.key and messages.firstValueOf or messages.allArgumentsOf
local value = read(message, rule)
local isOrdered = rule.key and hasKeyOrder(value)
or not rule.key and (hasKeyOrder(value.args) or hasKeyOrder(value.kwargs, value.kwargs))
if not (isOrdered and message.body) then return end
value = read(messages.withKeyPositions(message), rule)
local keys = rule.key and listKeys(value, {}) or listKeys(value.kwargs, listKeys(value.args, {}), value.kwargs)
lines[redis.sha1hex('order' .. table.concat(keys)) .. 'false'] = true
end
local function applicationHeadersOf(message, rule)
rule.kinds = rule.kinds or {}
local found = collectHeaders(message.headers, rule, {lines = {}})
if found.isDoubtful then
local isRead, envelope = pcall(messages.decodeExactly, message.text)
if isRead then found = collectHeaders(envelope.headers, rule, {lines = {}}) end
end
if found.mayHaveFloats then
local isRead, marked = pcall(messages.withMarkedFloats, message, true)
if isRead and marked then collectHeaders(marked.headers, rule, {lines = found.lines, isMarked = true}) end
end
pcall(collectFloats, message, rule, found.lines)
pcall(collectKeyOrder, message, rule, found.lines)
if message.task and message.headers['arpeggio_batch'] == message.task then found.lines[redis.sha1hex('batch') .. 'false'] = true end
if next(found.lines) == nil then return end
local lines = {}
for line in pairs(found.lines) do lines[#lines + 1] = line end
table.sort(lines)
return table.concat(lines, '\n')
end
local function differingHeader(one, other)
local first
for _, pair in ipairs({{one or '', other or ''}, {other or '', one or ''}}) do
for line in string.gmatch(pair[1], '[^\n]+') do
local name = not string.find(pair[2], line, 1, true) and cjson.decode(string.sub(line, 41))
if name and (not first or name < first) then first = name end
end
end
return first
end
return {applicationHeadersOf = applicationHeadersOf, differingHeader = differingHeader}
end
"""
_IO_BROKERS_KEYED_QUEUES_ROUND_ROBIN_LUA = r"""local function openRoundRobin(keyQueues, store, encodings)
local call, format = redis.call, string.format
local prefix, base, state, now, nowUs = store.prefix, store.base, store.state, store.now, store.nowUs
local digits, maxInFlight, intervalUs, RANK, NO_KEY = store.digits, store.maxInFlight, store.intervalUs, store.RANK, store.NO_KEY
local PERMIT_CHECK_MS, MAX_CHECKED_WORKERS = 200, 20
local MAX_PRUNED_STARTS = 5000
local newcomers, rotation, full, later = base .. 'newcomers', base .. 'turns', base .. 'full', base .. 'later'
local started, running, taken, workers = base .. 'started', base .. 'running', base .. 'taken', base .. 'workers'
local function keyQueueOf(key) return base .. 'line$' .. key end
local function rankOf(score) return math.floor(score / RANK) end
local function firstIn(set)
local first = call('ZRANGE', set, '0', '0', 'WITHSCORES')
return first[1], tonumber(first[2])
end
local function runningOf(key)
local other = encodings.otherEncodingOf(key)
local counts = call('HMGET', running, key, other or key)
return (counts[1] or 0) + (other and counts[2] or 0), other and counts[2]
end
local function lastStartOf(key)
local starts = call('ZMSCORE', started, key, encodings.otherEncodingOf(key) or key)
return math.max(tonumber(starts[1]) or 0, tonumber(starts[2]) or 0)
end
keyQueues.runningOf, keyQueues.lastStartOf = runningOf, lastStartOf
local function encodingInUse(key)
local other = encodings.otherEncodingOf(key)
return other and call('EXISTS', keyQueueOf(other)) == 1 and call('EXISTS', keyQueueOf(key)) == 0 and other or key
end
local function freePermitsOf(key)
if maxInFlight == 0 or key == NO_KEY then return math.huge end
return maxInFlight - runningOf(key)
end
local burstUs = intervalUs > 0 and (math.max(1, math.floor(100 * 1000 / intervalUs)) - 1) * intervalUs or 0
local function nextStartOf(key)
if intervalUs == 0 or key == NO_KEY then return 0 end
return math.max(lastStartOf(key) + intervalUs, nowUs - burstUs)
end
local paces = {}
local function paceOf(key)
if not store.openPace then return false end
if paces[key] == nil then paces[key] = store.openPace(prefix .. 'arp:traffic:throttled:' .. store.queue .. '$key$' .. key, now) or false end
return paces[key]
end
keyQueues.paceOf = paceOf
local function isHeldBack(key)
if freePermitsOf(key) <= 0 then
if encodings.otherEncodingOf(key) and select(2, runningOf(key)) then
return call('ZADD', later, digits(now + PERMIT_CHECK_MS), key)
end
return call('ZADD', full, '0', key)
end
local startUs = math.max(nextStartOf(key), paceOf(key) and nowUs + paceOf(key).waitMs() * 1000 or 0)
return startUs > nowUs and call('ZADD', later, digits(math.ceil(startUs / 1000)), key)
end
local function nextScore(messageScore) return rankOf(messageScore) * RANK + store.nextNumber() end
local function joinRoundRobin(set, key, score)
if not isHeldBack(key) then call('ZADD', set, 'LT', digits(nextScore(score)), key) end
end
local function rejoinRoundRobin(key)
local _, score = firstIn(keyQueueOf(key))
if score and not call('ZSCORE', newcomers, key) then joinRoundRobin(rotation, key, score) end
end
local firstScores = {}
local function enqueue(key, entryId, score, isBack)
local keyQueue = keyQueueOf(key)
local firstScore = firstScores[key] or select(2, firstIn(keyQueue))
local added = call('ZADD', keyQueue, digits(score), entryId)
state.lined, firstScores[key] = state.lined + added, added == 1 and math.min(score, firstScore or score)
if isBack then
call('ZREM', rotation, key)
call('ZADD', newcomers, 'LT', digits(rankOf(math.min(score, firstScore or score)) * RANK), key)
elseif not firstScore or rankOf(score) < rankOf(firstScore) then
joinRoundRobin(call('ZSCORE', rotation, key) and rotation or newcomers, key, score)
end
end
local function dequeue(key, entryId)
state.lined = state.lined - call('ZREM', keyQueueOf(key), entryId)
firstScores[key] = nil
end
local function leaveRoundRobinIfEmpty(key)
if call('EXISTS', keyQueueOf(key)) == 1 then return end
for _, set in ipairs({newcomers, rotation, full, later}) do call('ZREM', set, key) end
end
local function isInRound(score)
local name = score < RANK and 'roundEnd' or 'roundEnd' .. digits(rankOf(score))
return score % RANK <= (state[name] or store.readField(name)), name
end
local function advanceRound(score)
local isDue, roundEnd = isInRound(score)
if not isDue then state[roundEnd] = state.number end
end
local function nextInRoundRobin()
local newKey, newScore = firstIn(newcomers)
local oldKey, oldScore = firstIn(rotation)
if not newKey then return oldKey and rotation, oldKey, oldScore end
if oldKey then
local newRank, oldRank = rankOf(newScore), rankOf(oldScore)
local onlyOldIsDue = oldRank == newRank and not isInRound(newScore) and isInRound(oldScore)
if oldRank < newRank or onlyOldIsDue then return rotation, oldKey, oldScore end
end
return newcomers, newKey, newScore
end
local startingWorker, startingPermits
local function recordStart(entry, worker, tag)
local key = entry.key
if worker ~= startingWorker then
startingWorker, startingPermits = worker, base .. 'places$' .. worker
call('ZADD', workers, digits(now), worker)
end
store.callLater('HSET', startingPermits, tag, cjson.encode({key, entry.attempt, entry.call}))
call('HINCRBY', running, key, '1')
if paceOf(key) then paceOf(key).record(1) end
local startUs = nextStartOf(key)
if entry.attempt ~= '' then
store.callLater('HSET', taken, entry.attempt, format('%d\n%d\n', entry.score, startUs) .. worker .. '\n' .. tag)
end
if startUs > 0 then call('ZADD', started, digits(startUs), key) end
end
local function refundStart(key, startUs)
if intervalUs == 0 or tonumber(call('ZSCORE', started, key)) ~= startUs then return end
call('ZADD', started, digits(startUs - intervalUs), key)
call('ZADD', later, 'XX', '0', key)
end
local function isHeld(inFlight, tag)
return call('HEXISTS', inFlight, tag) == 1 or call('SISMEMBER', prefix .. 'arp:early:' .. inFlight, tag) == 1
end
local requeuingWorkers = {}
local function checkSoon(worker)
if not requeuingWorkers[worker] then requeuingWorkers[worker], requeuingWorkers[#requeuingWorkers + 1] = true, worker end
end
local function scoreIfBack(attempt)
local text = call('HGET', taken, attempt)
if not text then return end
local score, startUs, worker, inFlight, tag = string.match(text, '^(%d+)\n(%d+)\n(([^\n]*)\n[^\n]*)\n(.*)')
if not score or isHeld(inFlight, tag) then return end
checkSoon(worker)
return tonumber(score), tag, tonumber(startUs)
end
local function checkPermits(worker, onUniqueLeft)
local inFlight, permits = string.match(worker, '^[^\n]*'), base .. 'places$' .. worker
local all, count = call('HGETALL', permits), 0
local hasEarly = all[1] and call('EXISTS', prefix .. 'arp:early:' .. inFlight) == 1
for at = 1, #all, 2 do
local tag = all[at]
if hasEarly and isHeld(inFlight, tag) or not hasEarly and call('HEXISTS', inFlight, tag) == 1 then
count = count + 1
else
local key, attempt, name = unpack(cjson.decode(all[at + 1]))
store.callLater('HDEL', permits, tag)
store.callLater('HDEL', taken, attempt)
if call('HINCRBY', running, key, '-1') <= 0 then store.callLater('HDEL', running, key) end
if maxInFlight > 0 and call('ZREM', full, key) == 1 then rejoinRoundRobin(key) end
if name then onUniqueLeft(name, inFlight, tag) end
end
end
store.sendWrites()
if count > 0 then call('ZADD', workers, digits(now), worker) else call('ZREM', workers, worker) end
end
local function releasePermits(onUniqueLeft)
if keyQueues.worker then checkSoon(keyQueues.worker) end
for _, worker in ipairs(requeuingWorkers) do checkPermits(worker, onUniqueLeft) end
for _, worker in ipairs(call('ZRANGEBYSCORE', workers, '-inf', digits(now - PERMIT_CHECK_MS), 'LIMIT', 0, MAX_CHECKED_WORKERS)) do
checkPermits(worker, onUniqueLeft)
end
end
local function rejoinDueKeys(maxKeys)
local limits = maxInFlight .. ' ' .. digits(intervalUs) .. (store.openPace and ' throttle' or '')
if state.limits ~= limits then
store.allowBoundedWrites(store.textsKey)
call('ZUNIONSTORE', later, 2, later, full, 'WEIGHTS', 0, 0)
call('DEL', full)
if intervalUs == 0 then call('UNLINK', started) end
state.limits = limits
end
for _, key in ipairs(call('ZRANGEBYSCORE', later, '-inf', digits(now), 'LIMIT', 0, maxKeys)) do
call('ZREM', later, key)
rejoinRoundRobin(key)
end
local outdated = intervalUs > 0 and call('ZCOUNT', started, '-inf', digits(nowUs - intervalUs - burstUs)) or 0
if outdated > 0 then call('ZREMRANGEBYRANK', started, 0, math.min(outdated, MAX_PRUNED_STARTS) - 1) end
end
return {
newcomersKey = newcomers, rotationKey = rotation, fullKey = full, laterKey = later, startedKey = started,
runningKey = running, takenKey = taken, workersKey = workers, keyQueueOf = keyQueueOf, rankOf = rankOf,
firstIn = firstIn, encodingInUse = encodingInUse, freePermitsOf = freePermitsOf, nextStartOf = nextStartOf,
isHeldBack = isHeldBack, joinRoundRobin = joinRoundRobin, enqueue = enqueue, dequeue = dequeue,
leaveRoundRobinIfEmpty = leaveRoundRobinIfEmpty, advanceRound = advanceRound, nextInRoundRobin = nextInRoundRobin,
recordStart = recordStart, refundStart = refundStart, isHeld = isHeld, scoreIfBack = scoreIfBack,
releasePermits = releasePermits, rejoinDueKeys = rejoinDueKeys, nextScore = nextScore,
}
end
"""
_IO_BROKERS_KEYED_QUEUES_EXCLUSION_GROUPS_LUA = r"""local function openExclusionGroups(store, roundRobin)
local call = redis.call
local base, now, digits = store.base, store.now, store.digits
local OWNER = -1
local exclusionGroups = base .. 'families'
local hasAnyGroup
local function hasExclusionGroup(name)
if hasAnyGroup == nil then hasAnyGroup = call('EXISTS', exclusionGroups) == 1 end
return hasAnyGroup and call('EXISTS', base .. 'family$' .. name) == 1
end
local function headOf(exclusion) return roundRobin.firstIn(base .. 'family$' .. exclusion) end
local function updateExclusionGroup(exclusion, name, score)
local set = base .. 'family$' .. exclusion
if score then call('ZADD', set, score, name) else call('ZREM', set, name) end
local head, headScore = roundRobin.firstIn(set)
if not head then
call('ZREM', exclusionGroups, exclusion)
return
end
call('ZADD', exclusionGroups, 'NX', digits(now), exclusion)
hasAnyGroup = true
if headScore ~= OWNER and headScore < math.huge then return head end
end
local function removeExclusionGroups()
for _, exclusion in ipairs(call('ZRANGE', exclusionGroups, 0, -1)) do call('UNLINK', base .. 'family$' .. exclusion) end
call('UNLINK', exclusionGroups)
end
return {
OWNER = OWNER, groupsKey = exclusionGroups, hasExclusionGroup = hasExclusionGroup, headOf = headOf,
updateExclusionGroup = updateExclusionGroup, removeExclusionGroups = removeExclusionGroups,
}
end
"""
_IO_BROKERS_KEYED_QUEUES_UNIQUE_LUA = r"""local function openDeduplication(keyQueues, store, messages, roundRobin, exclusions)
local call = redis.call
local base, state, now, digits, RANK = store.base, store.state, store.now, store.digits, store.RANK
local AWAY_MS = 5000
local SCHEDULED_MS = 15000
local cleanupBudget = 1000
local BEHIND_HEADER = 'arpeggio_behind'
local calls, timers, ended, outcomes = base .. 'calls', base .. 'timers', base .. 'ended', base .. 'outcomes'
local function setOf(primary) return base .. 'merged$' .. primary.merged end
local function groupOf(name)
local text = name and call('HGET', calls, name)
return text and cjson.decode(text) or nil
end
local function exclusionGroupOf(name, group) return group.family or exclusions.hasExclusionGroup(name) and name end
local function scoreInExclusionGroup(group)
local waiting, primary = group.waiting, group.running
if primary then return group.isOrdered and primary.isReplaced and '+inf' or exclusions.OWNER end
return waiting and (waiting.isLined and exclusions.OWNER or waiting.dueAt <= now and not waiting.isAside and waiting.score or '+inf')
end
local hasTimers
local function settleGroup(name, group)
local waiting, at = group.waiting, group.running and group.running.awayUntil
local exclusion = exclusionGroupOf(name, group)
local nextOwner = exclusion and exclusions.updateExclusionGroup(exclusion, name, scoreInExclusionGroup(group))
if waiting and not waiting.isLined and not group.running then
if waiting.dueAt > now then
at = waiting.dueAt
elseif not exclusion or nextOwner == name then
roundRobin.enqueue(group.key, waiting.mark, tonumber(waiting.score))
waiting.isLined = true
nextOwner = exclusion and exclusions.updateExclusionGroup(exclusion, name, exclusions.OWNER)
end
end
if hasTimers == nil then hasTimers = call('EXISTS', timers) == 1 end
hasTimers = hasTimers or at ~= nil
if at then call('ZADD', timers, digits(at), name) elseif hasTimers then call('ZREM', timers, name) end
if waiting or group.running then call('HSET', calls, name, cjson.encode(group)) else call('HDEL', calls, name) end
if nextOwner then return settleGroup(nextOwner, groupOf(nextOwner) or {family = exclusion}) end
end
local function replacePrimary(group, former)
if group.waiting then
local from, to = setOf(former), setOf(group.waiting)
if call('ZCARD', from) > call('ZCARD', to) then from, to, group.waiting.merged = to, from, former.merged end
local moved = call('ZRANGE', from, 0, -1, 'WITHSCORES')
for at = 1, #moved, 2 do call('ZADD', to, moved[at + 1], moved[at]) end
return call('UNLINK', from)
end
local successor = call(group.keepsLast and 'ZPOPMAX' or 'ZPOPMIN', setOf(former))
if not successor[1] then return end
local score = roundRobin.rankOf(tonumber(call('ZSCORE', store.orderKey, successor[1]))) * RANK + tonumber(successor[2])
local eta = group.includesScheduled and messages.etaOf(messages.readMessage(store.entryOf(successor[1]).text).headers) or 0
local dueAt = not former.eta and former.dueAt or now
group.waiting = {
mark = successor[1], score = digits(score), since = now, dueAt = math.max(dueAt, eta), eta = eta > dueAt and eta or nil,
merged = former.merged,
}
end
local function loseRunning(group)
local former = group.running
group.running = nil
replacePrimary(group, former)
end
local function merge(primary, entryId)
call('ZADD', setOf(primary), digits(tonumber(call('ZSCORE', store.orderKey, entryId)) % RANK), entryId)
state.merged = state.merged + 1
end
local function isPartOfReplacement(group, message)
local primary, header = group and group.running, message.headers['arpeggio_replaced_calls']
if not (primary and primary.isReplaced and type(header) == 'string') then return false end
local isJson, replaced = pcall(cjson.decode, header)
for _, each in ipairs(messages.tableIn(isJson and replaced)) do
if messages.tableIn(each)[2] == primary.id then return true end
end
return false
end
local function isPrimaryBack(group, message)
local primary = group and group.running
if not primary or primary.id ~= message.id or primary.mark then return false end
if primary.isReplaced then return message.isRetry or isPartOfReplacement(group, message) end
return message.retries > primary.retries or not primary.book or not roundRobin.isHeld(primary.book, primary.tag)
end
local function recordLocation(name, group, location)
local primary = group.running
primary.book, primary.tag, primary.mark, primary.awayUntil = location.book, location.tag, location.mark, location.awayUntil
primary.wasScheduled = location.wasScheduled
settleGroup(name, group)
end
local function admitCall(group, entry, unique, message)
local waiting = group.waiting
if group.running and group.running.id == message.headers[BEHIND_HEADER] then return merge(group.running, entry.id) end
if (waiting or group.running) and message.isRetry then return merge(waiting or group.running, entry.id) end
group.keepsLast, group.includesScheduled = unique.keepsLast, unique.includeScheduled
local joinsRunning = not waiting and group.running and not group.keepsLast and message.headers.parent_id ~= group.running.id
if joinsRunning then return merge(group.running, entry.id) end
if not waiting then
waiting = {mark = entry.id, score = digits(entry.score), since = now, merged = digits(store.nextNumber())}
group.waiting = waiting
else
if waiting.isLined then roundRobin.dequeue(group.key, waiting.mark) end
merge(waiting, group.keepsLast and waiting.mark or entry.id)
waiting.mark, waiting.isLined, waiting.isAside = group.keepsLast and entry.id or waiting.mark, nil, nil
waiting.score = digits(math.min(tonumber(waiting.score), entry.score))
end
local dueAt = math.min(now + (unique.debounceMs or 0), waiting.since + (unique.maxDelayMs or 0))
local eta = waiting.mark ~= entry.id and waiting.eta or waiting.mark == entry.id and entry.eta or 0
waiting.dueAt, waiting.eta = math.max(dueAt, eta), eta > dueAt and eta or nil
settleGroup(entry.call, group)
end
local function recordClaim(entry, inFlight, tag)
local group = groupOf(entry.call)
if not group then return false end
local id, retries = string.match(entry.attempt, '^(.*)%.([^.]*)$')
if group.waiting and group.waiting.mark == entry.id then
group.running, group.waiting = {id = id, merged = group.waiting.merged}, nil
elseif not (group.running and group.running.mark == entry.id) then
return false
end
group.running.retries = tonumber(retries) or 0
recordLocation(entry.call, group, {book = inFlight, tag = tag})
return true
end
local function recordDirectClaim(entry, inFlight, tag)
local group, message = entry.group, entry.message
group.keepsLast, group.includesScheduled = entry.unique.keepsLast, entry.unique.includeScheduled
group.running = {id = message.id, retries = message.retries, merged = digits(store.nextNumber()), book = inFlight, tag = tag}
store.callLater('HSET', calls, entry.call, cjson.encode(group))
end
local function recordLeftWorker(name, inFlight, tag)
local group = groupOf(name)
local primary = group and group.running
if primary and primary.book == inFlight and primary.tag == tag then recordLocation(name, group, {awayUntil = now + AWAY_MS}) end
end
local function leaveGroup(entry)
local group = groupOf(entry.call)
if not group then return end
local waiting, primary = group.waiting, group.running
if waiting and waiting.mark == entry.id then
group.waiting = nil
replacePrimary(group, waiting)
elseif primary and primary.mark == entry.id then
loseRunning(group)
else
if waiting then call('ZREM', setOf(waiting), entry.id) end
if primary then call('ZREM', setOf(primary), entry.id) end
end
settleGroup(entry.call, group)
end
local function textToRepark(entry)
local group = groupOf(entry.call)
local primary = group and group.keepsLast and group.running
if not primary then return entry.text end
if primary.mark == entry.id then recordLocation(entry.call, group, {awayUntil = now + AWAY_MS}) end
return call('ZSCORE', setOf(primary), entry.id) and messages.withHeader(entry.text, BEHIND_HEADER, primary.id) or entry.text
end
local function endTimers(maxTimers, isInSchedule)
for _, name in ipairs(call('ZRANGEBYSCORE', timers, '-inf', digits(now), 'LIMIT', 0, maxTimers)) do
local group = groupOf(name) or {}
local primary = group.running
if primary and primary.awayUntil then
local mayCome = primary.wasScheduled or keyQueues.unsorted > 0
primary.wasScheduled = isInSchedule(primary.id) or nil
local forMs = primary.wasScheduled and SCHEDULED_MS or mayCome and AWAY_MS
if forMs then primary.awayUntil = now + forMs else loseRunning(group) end
end
settleGroup(name, group)
end
end
local function addEnded(set, outcome)
call('HSET', outcomes, set.merged, outcome)
call('RPUSH', ended, set.merged)
end
local function withoutField(text, name)
local changed = messages.withField(text, name, 'null')
return changed and withoutField(changed, name) or text
end
local function nextMerged()
while cleanupBudget > 0 do
local number = call('LINDEX', ended, '0')
if not number then return end
local set = setOf({merged = number})
local entryId, arrival = roundRobin.firstIn(set)
if entryId and (tonumber(call('ZSCORE', store.orderKey, entryId)) or 0) % RANK == arrival then return entryId, number end
if entryId then
call('ZREM', set, entryId)
else
call('LPOP', ended)
call('HDEL', outcomes, number)
end
cleanupBudget = cleanupBudget - 1
end
keyQueues.hasWorkLeft = true
end
local function readMerged()
local entryId, number = nextMerged()
if not entryId then return end
local entry, outcome = store.entryOf(entryId), call('HGET', outcomes, number) or ''
local text = outcome == '' and entry.text
or messages.withHeader(withoutField(withoutField(entry.text, 'expires'), 'eta'), 'arpeggio_merged', outcome)
return entry, text, function()
call('ZREM', setOf({merged = number}), entryId)
store.deleteEntry(entry)
end
end
function keyQueues.endPrimary(name, id, outcome, isUnshared)
local group = groupOf(name)
if not (group and group.running and group.running.id == id) then return false end
local copy = group.running.mark
local isAwaited = copy or call('EXISTS', setOf(group.running)) == 1
if isAwaited and outcome == nil then return true end
store.allowBoundedWrites(store.textsKey)
if copy then
roundRobin.dequeue(group.key, copy)
merge(group.running, copy)
end
if isAwaited and outcome and (group.keepsLast or not isUnshared) then
addEnded(group.running, outcome)
group.running = nil
else
loseRunning(group)
end
settleGroup(name, group)
return false
end
return {
SCHEDULED_MS = SCHEDULED_MS, callsKey = calls, timersKey = timers, endedKey = ended, outcomesKey = outcomes,
setOf = setOf, groupOf = groupOf, exclusionGroupOf = exclusionGroupOf, settleGroup = settleGroup,
isPartOfReplacement = isPartOfReplacement,
isPrimaryBack = isPrimaryBack, recordLocation = recordLocation, admitCall = admitCall, recordClaim = recordClaim,
recordLeftWorker = recordLeftWorker, leaveGroup = leaveGroup, textToRepark = textToRepark, endTimers = endTimers,
addEnded = addEnded, nextMerged = nextMerged, readMerged = readMerged, recordDirectClaim = recordDirectClaim,
}
end
"""
_IO_BROKERS_KEYED_QUEUES_SET_ASIDE_LUA = r"""local function openSetAside(keyQueues, store, roundRobin, dedup)
local call = redis.call
local base, now, digits = store.base, store.now, store.digits
local aside = base .. 'aside'
local function positionOf(entry)
if not entry.call then return tonumber(call('ZSCORE', store.orderKey, entry.id)) end
local group = dedup.groupOf(entry.call) or {}
local waiting = group.waiting
if waiting and waiting.mark == entry.id and waiting.isLined then return tonumber(waiting.score), group end
end
local function isAwaited(name, group)
return call('EXISTS', dedup.setOf(group.waiting)) == 1 or not group.isOrdered and dedup.exclusionGroupOf(name, group)
end
local function setAsideInExclusionGroup(entry, isAside)
local group = dedup.groupOf(entry.call)
local waiting = group and group.isOrdered and group.waiting
if not (waiting and waiting.mark == entry.id) or isAside and isAwaited(entry.call, group) then return false end
if waiting.isLined then roundRobin.dequeue(entry.key, entry.id) end
waiting.isLined, waiting.isAside = nil, isAside or nil
dedup.settleGroup(entry.call, group)
roundRobin.leaveRoundRobinIfEmpty(entry.key)
return true
end
function keyQueues.setAside(entryId, forMs)
if not call('ZSCORE', aside, entryId) and not setAsideInExclusionGroup(store.entryOf(entryId), true) then
local entry = store.entryOf(entryId)
local score, group = positionOf(entry)
if not (score and call('ZSCORE', roundRobin.keyQueueOf(entry.key), entryId)) or group and isAwaited(entry.call, group) then return end
roundRobin.dequeue(entry.key, entryId)
roundRobin.leaveRoundRobinIfEmpty(entry.key)
end
call('ZADD', aside, digits(now + forMs), entryId)
end
function keyQueues.restore(entryId)
local entry = call('ZREM', aside, entryId) == 1 and store.entryOf(entryId)
local score = entry and not setAsideInExclusionGroup(entry, false) and positionOf(entry)
if score then roundRobin.enqueue(entry.key, entryId, score) end
end
function keyQueues.restoreDue(maxEntries)
local entryIds = call('ZRANGEBYSCORE', aside, '-inf', digits(now), 'LIMIT', 0, maxEntries)
for _, entryId in ipairs(entryIds) do keyQueues.restore(entryId) end
return #entryIds == maxEntries
end
return {asideKey = aside}
end
"""
_IO_BROKERS_KEYED_QUEUES_FIND_DEDUP_GROUP_LUA = r"""local function openGroupFinder(keyQueues, store, encodings, appHeaders, exclusions, dedup)
local call = redis.call
local base, state, digits = store.base, store.state, store.digits
local separated = base .. 'separated'
local SEPARATED_SECONDS = 86400
local function recordSeparated(task, header)
if not header then return end
local count = tonumber(string.match(call('HGET', separated, task) or '0', '^%d+')) + 1
call('HSET', separated, task, digits(count) .. ' ' .. string.sub(header, 1, 200))
call('EXPIRE', separated, SEPARATED_SECONDS)
end
local function continues(group, message)
local primary = group and group.running
if not primary then return false end
return primary.id == message.id and message.isRetry or dedup.isPartOfReplacement(group, message)
end
local function firstNameInUse(names)
for _, name in ipairs(names) do
local group = dedup.groupOf(name)
if group or exclusions.hasExclusionGroup(name) then return name, group end
end
return names[1]
end
local function findAmongEqualCalls(message, names, headers)
local exclusion, group = firstNameInUse(names)
local hasExclusion = exclusions.hasExclusionGroup(exclusion)
if not (group or hasExclusion) then return exclusion, nil, {headers = headers} end
local owner = hasExclusion and exclusions.headOf(exclusion) or exclusion
local ownerGroup = owner == exclusion and group or dedup.groupOf(owner)
if continues(ownerGroup, message) then return owner, ownerGroup end
if group and group.headers == headers then return exclusion, group end
local name = redis.sha1hex(exclusion .. (headers or ''))
local header = ownerGroup and appHeaders.differingHeader(ownerGroup.headers, headers)
return name, dedup.groupOf(name), {headers = headers, family = exclusion, separatedBy = header}
end
local function findInStrictOrder(message, key, names, headers)
local exclusion = redis.sha1hex('order' .. encodings.plainKeyOf(key))
local owner = exclusions.headOf(exclusion)
local ownerGroup = dedup.groupOf(owner)
if continues(ownerGroup, message) and not ownerGroup.running.isReplaced then return owner, ownerGroup end
local fields = {headers = headers, family = exclusion, isOrdered = true}
if not names then return redis.sha1hex(exclusion .. digits(store.nextNumber())), nil, fields end
fields.sharedName = names[1]
if ownerGroup and ownerGroup.sharedName == names[1] then
fields.separatedBy = appHeaders.differingHeader(ownerGroup.headers, headers)
end
for at, name in ipairs(names) do names[at] = headers and redis.sha1hex(name .. headers) or name end
local name, group = firstNameInUse(names)
if group and group.headers ~= headers then name, group = firstNameInUse({redis.sha1hex(name)}) end
return name, group, fields
end
local function findGroup(message, key, names, rule, isOrdered)
local headers = names and appHeaders.applicationHeadersOf(message, rule)
if isOrdered then return findInStrictOrder(message, key, names, headers) end
if names then return findAmongEqualCalls(message, names, headers) end
end
local function newGroup(key, fields, task)
local first = not fields.isOrdered and fields.family and not exclusions.hasExclusionGroup(fields.family)
and dedup.groupOf(fields.family)
if first then
exclusions.updateExclusionGroup(fields.family, fields.family, '+inf')
if first.waiting then keyQueues.restore(first.waiting.mark) end
dedup.settleGroup(fields.family, first)
end
recordSeparated(task, fields.separatedBy)
return {key = key, headers = fields.headers, family = fields.family, isOrdered = fields.isOrdered, sharedName = fields.sharedName}
end
function keyQueues.addRuleCounts(reading)
reading.keyed, reading.missingKey = state.keyed > 0 and state.keyed or nil, state.missingKey > 0 and state.missingKey or nil
local all = call('HGETALL', separated)
for at = 1, #all, 2 do
local count, header = string.match(all[at + 1], '^(%d+) (.*)')
reading.separatedByHeader = reading.separatedByHeader or {}
reading.separatedByHeader[all[at]] = {header = header, calls = tonumber(count)}
end
return reading
end
return {separatedKey = separated, continues = continues, findGroup = findGroup, newGroup = newGroup}
end
"""
_IO_BROKERS_KEYED_QUEUES_RUNNING_PRIMARY_LUA = r"""local function openRunningPrimary(keyQueues, store, messages, roundRobin, dedup)
local call = redis.call
local base, now, digits, RANK = store.base, store.now, store.digits, store.RANK
local function leaseEndOf(primary) return now + (primary.isCancelled and 30000 or 3600000) end
local function cancel(primary)
primary.isCancelled = true
if primary.isReplaced and primary.awayUntil then primary.awayUntil = leaseEndOf(primary) end
end
function keyQueues.recordCancelled(name, id)
local group = dedup.groupOf(name)
if not (group and group.running and group.running.id == id) then return end
cancel(group.running)
dedup.settleGroup(name, group)
end
function keyQueues.recordReplaced(name, id)
local group = dedup.groupOf(name)
local primary = group and group.running
if not primary or primary.id ~= id then return end
primary.isReplaced, primary.replacedAt = true, now
dedup.recordLocation(name, group, primary.mark and {mark = primary.mark} or {awayUntil = leaseEndOf(primary)})
end
local function nextDuplicateIds(primary)
local PAGE_SIZE, NEWEST, MAX_BYTES = 200, 50, 1024 * 1024
local set, ids = dedup.setOf(primary), {}
local function collect(entryIds)
local bytes = 0
for at, entryId in ipairs(entryIds) do
local entry = store.entryOf(entryId)
local message = entry and messages.readMessage(entry.text)
local isWanted = message and message.headers.ignore_result ~= true and not message.headers['arpeggio_key']
if isWanted and message.id ~= primary.id then ids[#ids + 1] = message.id end
bytes = bytes + (entry and #entry.text or 0)
if bytes > MAX_BYTES then return at end
end
return #entryIds
end
local older = call('ZCARD', set) - collect(call('ZREVRANGE', set, 0, NEWEST - 1))
local offset = (primary.pollOffset or 0) < older and primary.pollOffset or 0
if older > 0 then offset = offset + collect(call('ZRANGE', set, offset, math.min(older, offset + PAGE_SIZE - NEWEST) - 1)) end
primary.pollOffset = offset
return ids
end
function keyQueues.pollPrimary(name, group, isActive)
local primary = group.running
if isActive and primary.isReplaced and primary.awayUntil then primary.awayUntil = leaseEndOf(primary) end
local ids = {}
if now - (primary.polledAt or 0) >= 1000 * 0.9 then ids, primary.polledAt = nextDuplicateIds(primary), now end
dedup.settleGroup(name, group)
return ids[1] and ids or nil
end
local function groupNameOf(id)
local MAX_RETRIES, MAX_PAGES = 100, 20
for _, entryId in ipairs(keyQueues.entryIdsOf(id, 8)) do
local name = store.entryOf(entryId).call
local group = dedup.groupOf(name) or {}
for _, primary in pairs({group.waiting, group.running}) do
if primary.mark == entryId or call('ZSCORE', dedup.setOf(primary), entryId) then return name end
end
end
local function isPrimaryOf(text) return text and (cjson.decode(text).running or {}).id == id end
for retries = 0, MAX_RETRIES do
local worker, tag = string.match(call('HGET', roundRobin.takenKey, id .. '.' .. retries) or '', '^%d+\n%d+\n([^\n]*\n[^\n]*)\n(.*)')
local name = worker and cjson.decode(call('HGET', base .. 'places$' .. worker, tag) or '[]')[3]
if name and isPrimaryOf(call('HGET', dedup.callsKey, name)) then return name end
end
local cursor, quoted = '0', cjson.encode(id)
for _ = 1, MAX_PAGES do
local page = call('HSCAN', dedup.callsKey, cursor, 'COUNT', 1000)
for at = 2, #page[2], 2 do
if string.find(page[2][at], quoted, 1, true) and isPrimaryOf(page[2][at]) then return page[2][at - 1] end
end
cursor = page[1]
if cursor == '0' then return end
end
end
function keyQueues.revokeGroup(id)
local name = groupNameOf(id)
if not name then return false end
local group = dedup.groupOf(name)
local waiting, primary = group.waiting, group.running
local outcome = cjson.encode({
into = primary and primary.id or id, status = 'FAILURE', isRevoked = true,
result = {exc_type = 'TaskRevokedError', exc_message = {'revoked'}, exc_module = 'celery.exceptions'},
})
local function revoke(each)
if each.mark then
roundRobin.dequeue(group.key, each.mark)
roundRobin.leaveRoundRobinIfEmpty(group.key)
call('ZADD', dedup.setOf(each), digits(tonumber(call('ZSCORE', store.orderKey, each.mark)) % RANK), each.mark)
end
dedup.addEnded(each, outcome)
end
if waiting then revoke(waiting) end
if primary then
revoke(primary)
cancel(primary)
primary.isRevoked, primary.merged = true, digits(store.nextNumber())
end
group.waiting, group.running = nil, primary and not primary.mark and primary or nil
dedup.settleGroup(name, group)
return true, primary and primary.id
end
end
"""
_IO_BROKERS_KEYED_QUEUES_DIRECT_DISPATCH_LUA = r"""local function openDirectDispatch(store, encodings, roundRobin, dedup)
local direct = {isOpen = false, trimList = function() end}
local entries, lastOf, hasId, hasCall = {}, {}, {}, {}
local turns, taken = {}, 0
function direct.open()
direct.isOpen = not store.mayRefuseMidway
and redis.call('EXISTS', store.textsKey, roundRobin.newcomersKey, roundRobin.rotationKey, dedup.endedKey) == 0
end
function direct.close()
if not direct.isOpen then return end
direct.isOpen = false
for at = taken + 1, #turns do redis.call('ZADD', turns[at].set, store.digits(turns[at].roundScore), turns[at].key) end
for _, entry in ipairs(entries) do
if not entry.isTaken then direct.park(entry) end
end
direct.trimList()
end
function direct.finish()
if taken < #entries then direct.close() elseif direct.isOpen then direct.trimList() end
end
function direct.closeIfRelated(id, key, callNames)
if not direct.isOpen then return end
if hasId[id] or lastOf[encodings.otherEncodingOf(key)] then direct.close() end
for at = 1, callNames and #callNames or 0 do
if hasCall[callNames[at]] then direct.close() end
end
end
local function joinRoundRobin(set, entry)
if roundRobin.isHeldBack(entry.key) then return false end
turns[#turns + 1], entry.set, entry.roundScore = entry, set, roundRobin.nextScore(entry.score)
return true
end
function direct.add(entry)
local last = lastOf[entry.key]
if last then last.next = entry elseif not joinRoundRobin(roundRobin.newcomersKey, entry) then return false end
lastOf[entry.key], entries[#entries + 1], hasId[entry.id], hasCall[entry.call or ''] = entry, entry, true, true
return true
end
function direct.nextEntry() return turns[taken + 1] end
function direct.take(worker, tag)
taken = taken + 1
local entry = turns[taken]
entry.isTaken = true
roundRobin.advanceRound(entry.roundScore)
roundRobin.recordStart(entry, worker, tag)
if entry.next then joinRoundRobin(roundRobin.rotationKey, entry.next) end
end
return direct
end
"""
_IO_BROKERS_REDIS_SCHEDULE_FUNCTIONS_LUA = r"""local base, marked, rules = prefix .. 'arp:eta:', prefix .. 'arp:marked', prefix .. 'arp:traffic'
local names, queues, off, revoked = base .. 'names', base .. 'queues', base .. 'off', base .. 'revoked'
local time = redis.call('TIME')
local now = time[1] * 1000 + time[2] / 1000
local function roundedUp(number) return string.format('%.0f', math.ceil(number)) end
local function keysOf(queue) return base .. 'entries:' .. queue, base .. 'due:' .. queue, base .. 'lent:' .. queue end
local function isOff(queue) return redis.call('SISMEMBER', off, queue) == 1 end
local function isKeyed(queue) return string.find(redis.call('HGET', rules, queue) or '', '{', 1, true) end
local function firstOf(key) return tonumber(redis.call('ZRANGE', key, 0, 0, 'WITHSCORES')[2]) or math.huge end
local function inMs(at) return at == math.huge and -1 or math.max(0, math.ceil(at - now)) end
local function updateFirstDue(queue)
local _, due, leased = keysOf(queue)
local first = firstOf(due)
if first < math.huge and isOff(queue) then first = 0 end
first = math.min(first, firstOf(leased))
if first == math.huge then redis.call('ZREM', queues, queue) else redis.call('ZADD', queues, roundedUp(first), queue) end
end
local function named(start)
return redis.call('ZRANGEBYLEX', names, '[' .. start .. '\n', '(' .. start .. '\v', 'LIMIT', 0, 200)
end
local function parseName(name) return string.match(name, '\n(%x+)\n([^\n]*)$') end
local function read(queue, entryId)
local entry = redis.call('HGET', (keysOf(queue)), entryId)
if not entry then return end
local at = string.find(entry, '\n', 1, true)
local head = cjson.decode(string.sub(entry, 1, at - 1))
return string.sub(entry, at + 1), head[1], head[2], head[3]
end
local function remove(queue, entryId, name)
local entries, due, leased = keysOf(queue)
if name then redis.call('ZREM', names, name) end
redis.call('HDEL', entries, entryId)
return redis.call('ZREM', due, entryId) + redis.call('ZREM', leased, entryId)
end
local function drop(queue, entryId) return remove(queue, entryId, (select(2, read(queue, entryId)))) end
local function entryIdFor(queue, start)
for _, name in ipairs(named(start)) do
local entryId, itsQueue = parseName(name)
if itsQueue == queue then return entryId end
end
local entryId = start
repeat entryId = string.sub(redis.sha1hex(entryId), 1, 12) until redis.call('HEXISTS', (keysOf(queue)), entryId) == 0
return entryId
end
local function put(queue, list, start, delayMs, text)
local entries, due, leased = keysOf(queue)
local entryId = entryIdFor(queue, start)
local name = start .. '\n' .. entryId .. '\n' .. queue
local cutoffMs = tonumber(redis.call('HGET', prefix .. 'arp:revoke-cutoffs', 'headers\n' .. queue))
cutoffMs = cutoffMs and math.min(cutoffMs, math.floor(now) - 10800000)
redis.call('HSET', entries, entryId, cjson.encode({name, list, cutoffMs}) .. '\n' .. text)
redis.call('ZADD', names, 0, name)
redis.call('ZADD', due, roundedUp(now + delayMs), entryId)
redis.call('ZREM', leased, entryId)
updateFirstDue(queue)
end
local function refundStart(queue)
local intervalUs = tonumber(string.match(redis.call('HGET', rules, queue) or '', '^%d+ %d+ (%d+)')) or 0
local key = rules .. ':next:' .. queue
if intervalUs > 0 and redis.call('EXISTS', key) == 1 then redis.call('DECRBY', key, roundedUp(intervalUs)) end
end
local function isRevoked(id)
return redis.call('ZSCORE', marked, id) or (tonumber(redis.call('ZSCORE', revoked, id)) or 0) > now - 10800000
end
"""
_IO_BROKERS_KEYED_QUEUES_PARK_BY_KEY_LUA = r"""local function openParking(keyQueues, store, messages, encodings, roundRobin, exclusions, dedup, setAside, finder, direct)
local call = redis.call
local prefix, queue, base, state, now = store.prefix, store.queue, store.base, store.state, store.now
local nowUs, digits, RANK, NO_KEY = store.nowUs, store.digits, store.RANK, store.NO_KEY
local BATCH_SIZE, BATCH_BYTES = 200, 256 * 1024
local keyRules, schedule
local function openSchedule()
""" + _IO_BROKERS_REDIS_SCHEDULE_FUNCTIONS_LUA + r"""return {put = put, isOff = isOff, isRevoked = isRevoked, named = named, now = now}
end
local function isScheduled(message, from)
local eta = message.id and message.headers.eta ~= cjson.null and messages.etaOf(message.headers)
if not eta or eta <= now then return false end
schedule = schedule or openSchedule()
if schedule.isOff(queue) or schedule.isRevoked(message.id) then return false end
if from.hold then return from.hold(message.id, schedule.now, eta - schedule.now) end
local list = from.isRabbit and '' or prefix .. queue .. from.ending
local copy = list == '' and message.retries .. ' ' .. message.headers.eta or digits(nowUs) .. ' ' .. digits(store.nextNumber())
schedule.put(queue, list, cjson.encode(message.id) .. '\n' .. cjson.encode(copy), eta - schedule.now, message.text)
return true
end
local function isRevokedAndEarly(message)
if (messages.etaOf(message.headers) or 0) <= now then return false end
schedule = schedule or openSchedule()
return schedule.isRevoked(message.id)
end
local function park(entry, group, fields, isPrimary, isBack)
store.storeEntry(entry, entry.id)
if entry.hasOutcome then
local set = {merged = digits(store.nextNumber())}
call('ZADD', dedup.setOf(set), digits(entry.score % RANK), entry.id)
dedup.addEnded(set, '')
elseif entry.call and not isPrimary then
local merged, task = state.merged, entry.message.task
dedup.admitCall(group or finder.newGroup(entry.key, fields, task), entry, entry.unique or {}, entry.message)
if state.merged > merged then call('HDEL', finder.separatedKey, task or '') end
else
roundRobin.enqueue(entry.key, entry.id, entry.score, isBack)
if isPrimary then dedup.recordLocation(entry.call, group, {mark = entry.id}) end
end
end
function direct.park(entry) park(entry, entry.group) end
function keyQueues.admit(text, from)
keyRules = keyRules or cjson.decode(store.keyRulesText)
local message = messages.readMessage(text)
local key = messages.keyOf(message, keyRules)
local unique = message.id and keyRules.unique[message.task or false]
local names, lacksKey
if unique then names, lacksKey = encodings.callNamesOf(message, key, unique) end
direct.closeIfRelated(message.id, key, names)
local name, group, fields = finder.findGroup(message, key, names, unique, keyRules.strictOrder and message.id and key ~= NO_KEY)
local isPrimary = group and dedup.isPrimaryBack(group, message)
if group and not isPrimary and finder.continues(group, message) and group.running.isReplaced then name, group = nil, nil end
key = group and group.key or direct.isOpen and key or roundRobin.encodingInUse(key)
local waitsHere = names and name and unique.includeScheduled and not (isPrimary or message.isRetry)
if waitsHere and isRevokedAndEarly(message) then name, waitsHere = nil, false end
if not waitsHere and isScheduled(message, from) then
direct.close()
if isPrimary then dedup.recordLocation(name, group, {awayUntil = now + dedup.SCHEDULED_MS, wasScheduled = true}) end
return false
end
local before, tag, startUs = roundRobin.scoreIfBack(message.attempt)
local hasYielded, isRequeued = false, false
if before then hasYielded, isRequeued = messages.isSentBack(message.headers, tag) end
if before and (hasYielded and not isRequeued or message.headers['arpeggio_unbegun'] == tag) then
roundRobin.refundStart(key, startUs)
end
local keepsPosition = not (isRequeued or hasYielded and key == NO_KEY)
if (keyRules.key or unique and unique.key) and not (before or message.isRetry) then
state.keyed = state.keyed + 1
if lacksKey or keyRules.key and key == NO_KEY then state.missingKey = state.missingKey + 1 end
end
local score = keepsPosition and before or (before and roundRobin.rankOf(before) or from.rank) * RANK + store.nextNumber()
local entry = {
id = message.id or '?', text = text, key = key, ending = from.ending, attempt = message.attempt, call = name, score = score,
eta = waitsHere and messages.etaOf(message.headers), hasOutcome = type(message.headers['arpeggio_merged']) == 'string',
message = name and message, unique = names and unique,
}
local mayWait = group or fields and fields.family or entry.eta or name and (unique.debounceMs or 0) > 0
if direct.isOpen and message.id and not (before or entry.hasOutcome or mayWait) and direct.add(entry) then
entry.group = name and finder.newGroup(key, fields, message.task)
else
direct.close()
park(entry, group, fields, isPrimary, before and not hasYielded)
end
return before ~= nil
end
local function parkFromList(list, from, length)
local remaining, bytes, page, isBack = math.min(length, BATCH_SIZE), BATCH_BYTES, 1, false
local read = 0
local function trimList()
if read > 0 then call('LTRIM', list, 0, -read - 1) end
read = 0
end
direct.trimList = trimList
while remaining > 0 and bytes > 0 do
local part, count, maxLength = call('LRANGE', list, -read - math.min(page, remaining), -read - 1), 0, 1
while count < #part and bytes > 0 do
local text = part[#part - count]
isBack = keyQueues.admit(text, from)
count, bytes, maxLength = count + 1, bytes - #text, math.max(maxLength, #text)
end
read = read + count
if not direct.isOpen then trimList() end
remaining, length, page =
count > 0 and remaining - count or 0, length - count, math.max(1, math.min(page * 8, math.floor(bytes / maxLength)))
if store.mayRefuseMidway then page = 1 end
end
return length, length > 0 and isBack
end
local function remove(entry)
roundRobin.dequeue(entry.key, entry.id)
call('ZREM', setAside.asideKey, entry.id)
dedup.leaveGroup(entry)
store.deleteEntry(entry)
roundRobin.leaveRoundRobinIfEmpty(entry.key)
end
function keyQueues.remove(entryId)
local entry = store.entryOf(entryId)
if entry then remove(entry) end
return entry and entry.text
end
local function unparkBatch()
local bytes = BATCH_BYTES
for _ = 1, BATCH_SIZE do
local entry, text, removeMerged = dedup.readMerged()
local entryId = call('EXISTS', dedup.endedKey) == 0 and call('ZRANGE', store.orderKey, '-1', '-1')[1]
entry = entry or entryId and store.entryOf(entryId)
if not entry then break end
text = text or store.keyRulesText and dedup.textToRepark(entry) or entry.text
call('RPUSH', prefix .. queue .. entry.ending, text)
if removeMerged then removeMerged() else remove(entry) end
bytes = bytes - #text
if bytes <= 0 then break end
end
store.wakeWorker(prefix .. 'arp:bell:' .. queue)
end
local function removeAll()
for _, worker in ipairs(call('ZRANGE', roundRobin.workersKey, 0, -1)) do call('UNLINK', base .. 'places$' .. worker) end
call(
'UNLINK', base .. 'state', roundRobin.newcomersKey, roundRobin.rotationKey, roundRobin.fullKey,
roundRobin.laterKey, roundRobin.startedKey, roundRobin.runningKey, roundRobin.takenKey, roundRobin.workersKey,
dedup.callsKey, dedup.timersKey, dedup.outcomesKey, setAside.asideKey
)
call('UNLINK', finder.separatedKey)
exclusions.removeExclusionGroups()
call('SREM', prefix .. 'arp:lined', queue)
keyQueues.isRemoved = true
end
function keyQueues.applyRules()
local wanted = store.keyRulesText and redis.sha1hex(store.keyRulesText)
if state.sorting ~= wanted then
store.allowBoundedWrites(store.textsKey)
state.sorting = ''
if call('EXISTS', store.textsKey, dedup.endedKey) > 0 then unparkBatch() end
if call('EXISTS', store.orderKey) == 0 then call('UNLINK', store.textsKey, base .. 'namesakes') end
if call('EXISTS', store.textsKey, dedup.endedKey) > 0 then return false end
if not wanted then return removeAll() end
call('SADD', prefix .. 'arp:lined', queue)
call('UNLINK', finder.separatedKey)
state.sorting, state.keyed, state.missingKey, state.bytes, state.lined = wanted, 0, 0, 0, 0
end
return true
end
function keyQueues.maintain(endings, worker, mayDispatchDirectly)
keyQueues.beginWrites()
keyQueues.worker, keyQueues.unsorted, keyQueues.isOpen = worker, 0, keyQueues.applyRules()
local keys = {}
for at, ending in ipairs(endings) do keys[at] = prefix .. queue .. ending end
local unseen = call('EXISTS', unpack(keys))
if unseen > 0 or call('EXISTS', store.textsKey, roundRobin.workersKey, dedup.timersKey, exclusions.groupsKey) > 0 then
store.allowBoundedWrites(store.textsKey)
end
local isParking = keyQueues.isOpen
if mayDispatchDirectly and isParking and unseen <= 1 then direct.open() end
for at, ending in ipairs(endings) do
local length = unseen > 0 and redis.pcall('LLEN', keys[at]) or 0
if length ~= 0 then unseen = unseen - 1 end
if type(length) == 'number' and length > 0 then
local mayBeBack = false
if isParking then
length, mayBeBack = parkFromList(keys[at], {ending = ending, rank = tonumber(string.match(ending, '%d$') or 0)}, length)
end
if mayBeBack then keyQueues.isOpen = false end
keyQueues.unsorted = keyQueues.unsorted + length
end
end
keyQueues.hasWorkLeft = not keyQueues.isRemoved and (keyQueues.unsorted > 0 or not keyQueues.isOpen)
if not keyQueues.isOpen then return end
roundRobin.releasePermits(dedup.recordLeftWorker)
roundRobin.rejoinDueKeys(BATCH_SIZE)
dedup.endTimers(BATCH_SIZE, function(id)
schedule = schedule or openSchedule()
local heldUntil = tonumber(call('ZSCORE', prefix .. 'arp:eta:' .. 'held:' .. queue, id)) or 0
return heldUntil > now or schedule.named(cjson.encode(id))[1] ~= nil
end)
end
end
"""
_IO_BROKERS_KEYED_QUEUES_DISPATCH_LUA = r"""local function openDispatch(keyQueues, store, messages, roundRobin, dedup, direct)
local call = redis.call
local queue, state, now, nowUs = store.queue, store.state, store.now, store.nowUs
local digits, maxInFlight, intervalUs, NO_KEY = store.digits, store.maxInFlight, store.intervalUs, store.NO_KEY
local DUPLICATES_FIRST_MS = 1000
local WAITING_MS = 250
local MAX_SKIPPED_KEYS = 100
local SAMPLED_KEYS = 100
local skipped, skippedCount, refusesDuplicates = {}, 0, false
local skippedWithoutKey = 0
local function takeDuplicate(mayRun)
local entry, text, removeMerged
if not refusesDuplicates then entry, text, removeMerged = dedup.readMerged() end
refusesDuplicates = not (entry and mayRun(text))
if refusesDuplicates then
state.mergedSince = 0
return
end
if now - state.mergedSince > 2 * DUPLICATES_FIRST_MS then state.mergedSince = now end
removeMerged()
return text
end
function keyQueues.expedite(entryId, id)
local entry = store.entryOf(entryId)
if not store.mayRefuseMidway then keyQueues.remove(entryId) end
entry.call, entry.score = nil, store.nextNumber()
store.storeEntry(entry, id)
if store.mayRefuseMidway then keyQueues.remove(entryId) end
if not keyQueues.expedited then
keyQueues.expedited = {merged = digits(store.nextNumber())}
dedup.addEnded(keyQueues.expedited, '')
end
call('ZADD', dedup.setOf(keyQueues.expedited), digits(entry.score), entry.id)
end
local function asPrimary(entry) return messages.withHeader(entry.text, 'arpeggio_unique', entry.call .. ' ' .. queue) end
local function takeDirectly(entry, inFlight, tag)
direct.take(keyQueues.worker, tag)
if entry.call then dedup.recordDirectClaim(entry, inFlight, tag) end
return entry.call and asPrimary(entry) or entry.text, entry.key
end
local function takeFromNextKey(inFlight, tag, mayRun)
while skippedCount < MAX_SKIPPED_KEYS do
local set, key, roundScore = roundRobin.nextInRoundRobin()
if not set then return end
call('ZREM', set, key)
local at = key == NO_KEY and skippedWithoutKey or 0
local firstTwo = call('ZRANGE', roundRobin.keyQueueOf(key), at == 0 and '0' or at, at == 0 and '1' or at + 1, 'WITHSCORES')
local entry = firstTwo[1] and not roundRobin.isHeldBack(key) and store.entryOf(firstTwo[1])
if entry and mayRun(entry.text) then
if keyQueues.isDiscarded and keyQueues.isDiscarded(entry.text) then
call('ZADD', set, digits(roundScore), key)
return keyQueues.remove(entry.id)
end
roundRobin.advanceRound(roundScore)
entry.score = tonumber(firstTwo[2])
roundRobin.dequeue(key, entry.id)
store.deleteEntry(entry, store.callLater)
roundRobin.recordStart(entry, keyQueues.worker, tag)
if firstTwo[3] then roundRobin.joinRoundRobin(roundRobin.rotationKey, key, tonumber(firstTwo[4])) end
local isPrimary = entry.call and dedup.recordClaim(entry, inFlight, tag)
return isPrimary and asPrimary(entry) or entry.text, key
end
if entry and at == 0 then skipped[#skipped + 1] = {set, key, roundScore} end
if entry and key == NO_KEY and firstTwo[3] then
skippedWithoutKey = at + 1
roundRobin.joinRoundRobin(roundRobin.rotationKey, key, tonumber(firstTwo[4]))
end
skippedCount = skippedCount + 1
end
end
function keyQueues.take(inFlight, tag, mayStart, mayRun)
if not keyQueues.isOpen or keyQueues.isPaused then return end
if direct.isOpen then
state.mergedSince = 0
local entry = mayStart and direct.nextEntry()
if not entry then return end
if not (keyQueues.isDiscarded and keyQueues.isDiscarded(entry.text)) then return takeDirectly(entry, inFlight, tag) end
direct.close()
end
keyQueues.defersDeletions = store.mayRefuseMidway
local mergedMs = now - state.mergedSince
local keysGoFirst = mergedMs > DUPLICATES_FIRST_MS and mergedMs <= 2 * DUPLICATES_FIRST_MS
local text, key
if mayStart and keysGoFirst then text, key = takeFromNextKey(inFlight, tag, mayRun) end
text = text or takeDuplicate(mayRun)
if text or not mayStart then return text, key end
return takeFromNextKey(inFlight, tag, mayRun)
end
keyQueues.hasRate = intervalUs > 0
function keyQueues.finish()
store.sendWrites()
direct.finish()
for _, each in ipairs(skipped) do call('ZADD', each[1], digits(each[3]), each[2]) end
skipped = {}
end
function keyQueues.nextRank()
if not keyQueues.isOpen then return end
if direct.isOpen then return direct.nextEntry() and roundRobin.rankOf(direct.nextEntry().score) end
if not refusesDuplicates and call('EXISTS', dedup.endedKey) == 1 then return 0 end
local _, _, score = roundRobin.nextInRoundRobin()
return score and roundRobin.rankOf(score)
end
function keyQueues.nextText()
local _, key = roundRobin.nextInRoundRobin()
local entryId = key and roundRobin.firstIn(roundRobin.keyQueueOf(key))
local entry = entryId and store.entryOf(entryId)
return entry and entry.text
end
local function mayHaveParked() return keyQueues.isOpen and not direct.isOpen end
function keyQueues.hasMerged() return mayHaveParked() and not keyQueues.isPaused and dedup.nextMerged() ~= nil end
function keyQueues.hasReadyKeys() return mayHaveParked() and call('EXISTS', roundRobin.newcomersKey, roundRobin.rotationKey) > 0 end
function keyQueues.nextInMs()
local _, rateAt = roundRobin.firstIn(roundRobin.laterKey)
local _, timerAt = roundRobin.firstIn(dedup.timersKey)
return math.max(0, math.min(rateAt or math.huge, timerAt or math.huge) - now)
end
function keyQueues.againMs()
if keyQueues.hasWorkLeft then return 0 end
if direct.isOpen or call('EXISTS', store.textsKey) == 0 then return 1000 end
return math.max(5, math.min(WAITING_MS, keyQueues.nextInMs()))
end
local function startsOfKey(key, withinMs)
local byRate = intervalUs > 0 and key ~= NO_KEY and math.floor((nowUs + withinMs * 1000 - roundRobin.nextStartOf(key)) / intervalUs) + 1
or math.huge
local pace = keyQueues.paceOf(key)
if pace then byRate = math.min(byRate, pace.waitMs() <= withinMs and 1 or 0) end
return math.max(0, math.min(call('ZCARD', roundRobin.keyQueueOf(key)), roundRobin.freePermitsOf(key), byRate))
end
function keyQueues.startsWithin(withinMs)
local starts = dedup.nextMerged() and 1 or 0
if maxInFlight == 0 and intervalUs == 0 and not store.openPace then return starts + state.lined end
local ofKeys = startsOfKey(NO_KEY, withinMs)
for set, upTo in pairs({[roundRobin.newcomersKey] = '+inf', [roundRobin.rotationKey] = '+inf',
[roundRobin.laterKey] = digits(now + withinMs)}) do
local keys, sum = call('ZRANGEBYSCORE', set, '-inf', upTo, 'LIMIT', 0, SAMPLED_KEYS), 0
for _, key in ipairs(keys) do sum = sum + (key == NO_KEY and 0 or startsOfKey(key, withinMs)) end
if #keys > 0 then ofKeys = ofKeys + math.ceil(sum * call('ZCOUNT', set, '-inf', upTo) / #keys) end
end
return starts + math.min(ofKeys, state.lined)
end
end
"""
_IO_BROKERS_KEYED_QUEUES_REPAIR_LUA = r"""local function openRepair(keyQueues, store, roundRobin, exclusions, dedup)
local call, base = redis.call, store.base
local SKIPPED_NUMBERS = 100000
local function recountPermits()
local hasPermit = {}
call('UNLINK', roundRobin.runningKey)
for _, worker in ipairs(call('ZRANGE', roundRobin.workersKey, 0, -1)) do
local permits = call('HGETALL', base .. 'places$' .. worker)
for at = 1, #permits, 2 do
hasPermit[permits[at]] = true
call('HINCRBY', roundRobin.runningKey, cjson.decode(permits[at + 1])[1], 1)
end
end
return hasPermit
end
local function resetGroups(hasPermit)
exclusions.removeExclusionGroups()
for _, name in ipairs(call('HKEYS', dedup.callsKey)) do
local group = dedup.groupOf(name)
local primary = group.running
if group.waiting then call('UNLINK', dedup.setOf(group.waiting)) end
if primary and not (primary.awayUntil or primary.book and hasPermit[primary.tag]) then
call('UNLINK', dedup.setOf(primary))
group.running = nil
end
group.waiting = nil
dedup.settleGroup(name, group)
end
end
function keyQueues.beginWrites()
if not store.mayRefuseMidway then return end
keyQueues.writingKey = base .. 'writing'
if call('SET', keyQueues.writingKey, '', 'NX') then return end
store.state.number, store.state.sorting = call('HINCRBY', base .. 'state', 'number', SKIPPED_NUMBERS), ''
resetGroups(recountPermits())
end
end
"""
_IO_BROKERS_KEYED_QUEUES_OPEN_KEY_QUEUES_LUA = _IO_BROKERS_REDIS_WAKE_WORKER_LUA + _IO_BROKERS_THROTTLING_HAS_THROTTLE_LUA + _IO_REDIS_BOUNDED_WRITES_LUA + r"""local function hasKeyRules(rule) return rule and string.find(rule, '{', 1, true) ~= nil end
local function openKeyQueues(prefix, queue, rule, time)
""" + _IO_BROKERS_THROTTLING_PACE_LUA + _IO_BROKERS_KEYED_QUEUES_STORE_LUA + _IO_BROKERS_KEYED_QUEUES_READ_MESSAGE_LUA + _IO_BROKERS_KEYED_QUEUES_KEY_ENCODINGS_LUA + _IO_BROKERS_KEYED_QUEUES_APPLICATION_HEADERS_LUA + _IO_BROKERS_KEYED_QUEUES_ROUND_ROBIN_LUA + _IO_BROKERS_KEYED_QUEUES_EXCLUSION_GROUPS_LUA + _IO_BROKERS_KEYED_QUEUES_UNIQUE_LUA + _IO_BROKERS_KEYED_QUEUES_SET_ASIDE_LUA + _IO_BROKERS_KEYED_QUEUES_FIND_DEDUP_GROUP_LUA + _IO_BROKERS_KEYED_QUEUES_RUNNING_PRIMARY_LUA + _IO_BROKERS_KEYED_QUEUES_DIRECT_DISPATCH_LUA + _IO_BROKERS_KEYED_QUEUES_PARK_BY_KEY_LUA + _IO_BROKERS_KEYED_QUEUES_DISPATCH_LUA + _IO_BROKERS_KEYED_QUEUES_REPAIR_LUA + r"""local keyQueues = {}
local store = openStore(keyQueues, prefix, queue, rule, time)
store.allowBoundedWrites, store.mayRefuseMidway, store.wakeWorker = allowBoundedWrites, mayRefuseMidway, wakeWorker
store.openPace = hasThrottle(rule) and openPace
local messages = openMessageReader(store)
local encodings = openKeyEncodings(keyQueues, store, messages)
local appHeaders = openApplicationHeaders(messages)
local roundRobin = openRoundRobin(keyQueues, store, encodings)
local exclusions = openExclusionGroups(store, roundRobin)
local dedup = openDeduplication(keyQueues, store, messages, roundRobin, exclusions)
local setAside = openSetAside(keyQueues, store, roundRobin, dedup)
local finder = openGroupFinder(keyQueues, store, encodings, appHeaders, exclusions, dedup)
openRunningPrimary(keyQueues, store, messages, roundRobin, dedup)
local direct = openDirectDispatch(store, encodings, roundRobin, dedup)
openParking(keyQueues, store, messages, encodings, roundRobin, exclusions, dedup, setAside, finder, direct)
openDispatch(keyQueues, store, messages, roundRobin, dedup, direct)
openRepair(keyQueues, store, roundRobin, exclusions, dedup)
return keyQueues
end
"""
_IO_BROKERS_RABBITMQ_HELD_ETAS_LUA = r"""local heldEtas = {queuesKey = prefix .. 'arp:eta:' .. 'held', trustedKey = prefix .. 'arp:eta:' .. 'trusted'}
function heldEtas.isTrusted(queue) return redis.call('SISMEMBER', heldEtas.trustedKey, queue) == 1 end
function heldEtas.keyOf(queue) return heldEtas.queuesKey .. ':' .. queue end
function heldEtas.republishedKeyOf(queue) return prefix .. 'arp:eta:' .. 'republished:' .. queue end
function heldEtas.note(queue, id, nowMs, delayMs, isRepublished)
local NOTE_MS = 240000 + 60000
local function add(key, member)
redis.pcall('ZADD', key, 'GT', math.ceil(nowMs + math.min(delayMs, NOTE_MS)), member)
redis.call('ZREMRANGEBYSCORE', key, '-inf', nowMs)
redis.call('PEXPIRE', key, NOTE_MS)
end
add(heldEtas.keyOf(queue), id)
add(heldEtas.queuesKey, queue)
if isRepublished then add(heldEtas.republishedKeyOf(queue), id) else redis.call('ZREM', heldEtas.republishedKeyOf(queue), id) end
end
function heldEtas.removeNotes(queue, ...)
redis.call('ZREM', heldEtas.keyOf(queue), ...)
redis.call('ZREM', heldEtas.republishedKeyOf(queue), ...)
end
"""
_IO_BROKERS_REDIS_IN_FLIGHT_SUSPECTS_LUA = r"""local FREE_SLOTS_TTL_MS = 10000
local MAX_SKIPPED = 100
local SKIPPED_BYTES_PER_MS, MAX_CLOSED_MS = 16384, 10000
local function suspicionIn(text)
local at = string.find(text, '"arpeggio_suspect":', 1, true)
if not at then return end
local death, maxConcurrent = string.match(text, '^"arpeggio_suspect":%s*%[%d+,%s*"([^"]*)",%s*(%d+)%]', at)
if death and redis.call('HEXISTS', worker.deaths, death) == 1 then return death, tonumber(maxConcurrent) end
end
local function mustFreeSlotsFor(death)
local key = worker.deaths .. ':' .. death
local set = redis.pcall('SET', key, worker.tagHead, 'NX', 'PX', FREE_SLOTS_TTL_MS)
if set and set.ok then return true end
return redis.call('GET', key) == worker.tagHead and redis.call('PEXPIRE', key, FREE_SLOTS_TTL_MS) == 1
end
local function closeToBusyWorkers(list, death, copiedBytes)
local forMs = math.min(math.floor(copiedBytes / SKIPPED_BYTES_PER_MS), MAX_CLOSED_MS)
if death and forMs > 0 then redis.pcall('SET', worker.deaths .. ':in:' .. list.key, death, 'PX', forMs) end
end
local function deathThatCloses(list)
local death = runningCount > 0 and redis.call('GET', worker.deaths .. ':in:' .. list.key)
return death and redis.call('HEXISTS', worker.deaths, death) == 1 and death
end
local function mayRun(list, text)
local death, maxConcurrent = suspicionIn(text)
if runningCount + taken >= math.min(capacity, maxConcurrent or capacity) then
list.skipped = list.skipped or {}
table.insert(list.skipped, text)
list.isClosed = #list.skipped >= MAX_SKIPPED
return false
end
if death then
capacity = math.min(capacity, maxConcurrent)
addFact('suspects', {at = taken, death = death, atOnce = maxConcurrent})
end
return true
end
local function requeueSkipped(list)
if not list.skipped then return end
local copiedBytes = 0
for at = #list.skipped, 1, -1 do
if not (list.keyQueues or mayRefuseMidway) then redis.call('RPUSH', list.key, list.skipped[at]) end
copiedBytes = copiedBytes + #list.skipped[at]
end
facts.leavesSome = true
closeToBusyWorkers(list, suspicionIn(list.skipped[1]), copiedBytes)
end
local function takeSuspectsFirst(list, takeFrom)
local death, maxConcurrent = deathThatCloses(list), 0
if death then
list.isClosed, facts.leavesSome = true, true
elseif wanted(list) > 0 then
local front = (list.keyQueues and list.keyQueues.nextText() or not list.keyQueues and redis.call('LINDEX', list.key, -1)) or ''
death, maxConcurrent = suspicionIn(front)
if death and runningCount + taken >= maxConcurrent then closeToBusyWorkers(list, death, #front) end
end
if death and runningCount + taken < maxConcurrent then
capacity = math.min(capacity, maxConcurrent)
takeFrom(list, math.huge)
elseif death and taken == 0 and mustFreeSlotsFor(death) then
maxMessages, facts.leavesSome, facts.makesRoom = 0, true, true
end
end
"""
_IO_BROKERS_REDIS_IN_FLIGHT_IDLE_WORKERS_LUA = r"""local MAX_WATCHERS = 4
local WATCHERS_TTL_SECONDS = 15
local WAKES_FOR_BACKLOG = 3
local IN_USE_TTL_SECONDS = 3600
local function watchersKey()
local names = {unpack(request.queues)}
table.sort(names)
return worker.lists .. 'arp:watchers:' .. redis.sha1hex(cjson.encode({names, request.steps, request.defaultStep}))
end
local function markInUse(list)
local step = request.steps[math.floor(list.number / #queues) + 1]
if step == request.defaultStep then return end
addFact('inUse', list.queue.name .. step)
redis.call('SET', worker.lists .. 'arp:used:' .. list.queue.name .. step, '', 'EX', IN_USE_TTL_SECONDS)
end
local function readListsInUse()
local names, keys = {}, {}
for _, step in ipairs(request.steps) do
for _, name in ipairs(step ~= request.defaultStep and request.queues or {}) do
names[#names + 1], keys[#keys + 1] = name .. step, worker.lists .. 'arp:used:' .. name .. step
end
end
for at, mark in ipairs(#keys > 0 and redis.call('MGET', unpack(keys)) or {}) do
if mark then addFact('inUse', names[at]) end
end
end
local function watchOrStandBy()
local key = watchersKey()
local watchers = redis.call('SMEMBERS', key)
facts.watchers = key
for _, watcher in ipairs(watchers) do
if watcher == worker.tagHead then return end
end
local mayJoin = runningCount == 0 or request.wasIdle or #watchers == 0
if #watchers < MAX_WATCHERS and (mayJoin or redis.call('EXISTS', key .. ':standby') == 1) then
redis.call('SADD', key, worker.tagHead)
if #watchers == 0 then redis.call('EXPIRE', key, WATCHERS_TTL_SECONDS) end
else
redis.call('DEL', key .. ':standby')
facts.standby = key .. ':standby'
end
end
local function wakeSuccessors()
local key = watchersKey()
redis.call('SREM', key, worker.tagHead)
for _ = 1, facts.hasMore and WAKES_FOR_BACKLOG or 1 do wakeWorker(key .. ':standby', WATCHERS_TTL_SECONDS) end
end
if taken == 0 and not facts.rests and not facts.leavesSome then
facts.isIdle = true
pcall(readListsInUse)
pcall(watchOrStandBy)
else
if taken > 0 then pcall(eachList, markInUse) end
if request.wasIdle then pcall(wakeSuccessors) end
end
"""
_IO_LOGS_LOG_INDEX_LUA = r"""local texts, index, sizes, ages = KEYS[1], KEYS[2], KEYS[3], KEYS[4]
local nowMs = redis.call('TIME')[1] * 1000
local function parts(entry)
local group, start, id = string.match(entry, '^(.-)\n(.-)\n(.*)$')
return group, 'i' .. id .. '\n' .. start .. '\n' .. group
end
local function count(entry, group, textBytes, sign)
local bytes = sign * (textBytes + 4 * #entry + 400)
if tonumber(redis.call('ZINCRBY', sizes, bytes, group)) <= 0 then redis.call('ZREM', sizes, group) end
redis.call('HINCRBY', texts, 'bytes', bytes)
end
local function drop(entry)
local group, byId = parts(entry)
local textBytes = redis.call('HSTRLEN', texts, entry)
redis.call('ZREM', index, 'g' .. entry, byId)
redis.call('ZREM', ages, entry)
if redis.call('HDEL', texts, entry) == 1 then count(entry, group, textBytes, -1) end
end
local function dropOlderThan(ageMs)
local old = redis.call('ZRANGEBYSCORE', ages, 0, nowMs - ageMs, 'LIMIT', 0, 500)
for _, entry in ipairs(old) do drop(entry) end
return #old
end
"""
_IO_WORKER_DRIVEN_RUNS_REDIS_RECORDS_LUA = r"""local function run48Of(uid) return string.sub(uid, 1, 8) .. string.sub(uid, 10, 13) end
local function recordKey(prefix, run48) return prefix .. 'arp:canvas:' .. run48 end
local function nowMs()
local time = redis.call('TIME')
return time[1] .. string.format('%03d', time[2] / 1000)
end
local function renew(key)
local seconds = redis.call('TTL', key)
if seconds ~= -2 and seconds < 604800 / 2 then redis.call('EXPIRE', key, 604800) end
end
"""
_IO_WORKER_DRIVEN_RUNS_REDIS_RECORD_CLAIM_LUA = r"""local doneByIndex, flagged, now = {}, {}, nil
local function readRun(prefix, uid, step)
local key = recordKey(prefix, run48Of(uid))
local index, name, total, done, owner, earlier = unpack(redis.call('HMGET', key, 'index', 'name', 'total', 'done', 'owner', step))
return {key = key, index = index, name = name, total = total, done = done, owner = owner, earlier = earlier}
end
local function flag(run) flagged[#flagged + 1] = run end
local function recordClaim(run, step, outcome)
now = now or nowMs()
local done = (run.done or 0) + (outcome == 'Succeeded' and 1 or 0)
redis.call('HSET', run.key, step, outcome .. ' ' .. now, 'done', done)
if outcome == 'Succeeded' then doneByIndex[run.index] = (doneByIndex[run.index] or 0) + 1 end
if outcome ~= 'Succeeded' or done >= tonumber(run.total) then flag(run) end
end
local function updateIndexes()
local hasFlagged = {}
for _, run in ipairs(flagged) do
redis.call('SADD', run.index .. 'attention', run.name)
hasFlagged[run.index] = true
end
for index in pairs(hasFlagged) do renew(index .. 'attention') end
for index, count in pairs(doneByIndex) do redis.call('HINCRBY', index .. 'counts', 'done', count) end
end
"""
_IO_BROKERS_REVOKES_MARK_REVOKED_LUA = r"""local function markRevoked(prefix, id, time, queue)
local marked, ofQueue = prefix .. 'arp:marked', prefix .. 'arp:revoke-marks:' .. queue
redis.call('ZREMRANGEBYSCORE', marked, '-inf', time[1] - 604800)
local isCancelled = (tonumber(redis.call('ZSCORE', marked, id)) or 0.5) % 1 == 0
if not isCancelled then redis.call('ZADD', marked, time[1] .. '.5', id) end
redis.call('ZREMRANGEBYSCORE', ofQueue, '-inf', (time[1] - 604800) .. '000')
redis.call('ZADD', ofQueue, time[1] .. '999', id)
for _, key in ipairs({marked, ofQueue}) do redis.call('EXPIRE', key, 604800) end
end
"""
_IO_BROKERS_REVOKES_REVOKE_PARKED_LUA = _IO_BROKERS_KEYED_QUEUES_OPEN_KEY_QUEUES_LUA + r"""local function revokeParked(prefix, ids, time)
local MAX_NAMESAKES = 8
for _, queue in ipairs(redis.call('SMEMBERS', prefix .. 'arp:lined')) do
local keyQueues = openKeyQueues(prefix, queue, redis.call('HGET', prefix .. 'arp:traffic', queue), time)
keyQueues.beginWrites()
for _, id in ipairs(keyQueues.count() > 0 and ids or {}) do
for _, entryId in ipairs(keyQueues.entryIdsOf(id, MAX_NAMESAKES)) do
markRevoked(prefix, id, time, queue)
keyQueues.expedite(entryId, id)
end
end
if keyQueues.expedited then wakeWorker(prefix .. 'arp:bell:' .. queue) end
keyQueues.close()
end
end
"""
_IO_BROKERS_REDIS_LISTS_FINGERPRINT_LUA = r"""local function fingerprintOf(text)
local ends = #text <= 8192 and text or string.sub(text, 1, 4096) .. string.sub(text, -4096)
return string.sub(redis.sha1hex(#text .. ':' .. ends), 1, 12)
end
"""
_IO_BROKERS_REDIS_LISTS_LATEST_DUE_LUA = r"""local MAX_DISTANCE, MAX_BYTES = 1000, 8 * 1024 * 1024
local MAX_PUSHED_AHEAD = 32
local function countAhead(list, length, lastKey)
local before, fingerprint = string.match(redis.call('GET', lastKey) or '', '^(%d+) (%x+)$')
local distance, bytes = before and math.min(length, before + MAX_PUSHED_AHEAD) or 0, 0
while distance > 0 and bytes < MAX_BYTES do
if length - distance > MAX_DISTANCE then distance = math.min(distance, MAX_DISTANCE) end
local text = redis.call('LINDEX', list, -distance)
if fingerprintOf(text) == fingerprint then return distance end
distance, bytes = distance - 1, bytes + #text
end
return 0
end
"""
_IO_BROKERS_REDIS_DUE_POSITION_LUA = _IO_BROKERS_REDIS_LISTS_FINGERPRINT_LUA + _IO_BROKERS_REDIS_LISTS_LATEST_DUE_LUA + r"""local LAST_DUE_TTL_SECONDS = 86400
local function rotate(list, count, from, to, maxBytes)
local moved, bytes = 0, 0
while moved < count and bytes < maxBytes do moved, bytes = moved + 1, bytes + #redis.call('LMOVE', list, list, from, to) end
return moved
end
local function openDuePosition(list, lastKey)
local length = redis.call('LLEN', list)
local ahead = countAhead(list, length, lastKey)
local isNearFront = ahead < length - ahead
if isNearFront then
ahead = rotate(list, ahead, 'RIGHT', 'LEFT', MAX_BYTES)
else
ahead = length - rotate(list, length - ahead, 'LEFT', 'RIGHT', MAX_BYTES)
end
return function()
local distance, last = ahead + redis.call('LLEN', list) - length, redis.call('LINDEX', list, 0)
if isNearFront then rotate(list, distance, 'LEFT', 'RIGHT', math.huge) else rotate(list, length - ahead, 'RIGHT', 'LEFT', math.huge) end
redis.call('SET', lastKey, distance .. ' ' .. fingerprintOf(last), 'EX', LAST_DUE_TTL_SECONDS)
end
end
"""
TAKE_FROM_RABBIT_LUA = r"""
""" + _IO_BROKERS_QUEUE_RULES_LUA + _IO_BROKERS_REVOKES_DISCARDS_LUA + _IO_BROKERS_RABBITMQ_IN_FLIGHT_CALLS_LUA + _IO_BROKERS_RABBITMQ_IN_FLIGHT_COPIES_LUA + r"""local rules, marks, cordon = prefix .. 'arp:traffic', prefix .. 'arp:marked', prefix .. 'arp:rest:' .. worker.pod
local revoked = prefix .. 'arp:eta:revoked'
local function revokesOf(hasMarks)
return {prefix = prefix, nowMs = serverTime()[1] * 1000 + serverTime()[2] / 1000, hasRevokes = true, hasMarks = hasMarks}
end
local hasRevokes
local function isPlain(message, entry)
if message.isAgain or message.sending then return false end
local key = sharedKeyOf(message)
local result = worker.resultIsLast and worker.results .. message.id or key
local found = redis.call('EXISTS', key, queueKeyOf(message), copiesKeyOf(message), result, rules, marks, cordon, revoked)
if found ~= 1 then return found == 0 end
if hasRevokes == nil then hasRevokes = redis.call('EXISTS', revoked) == 1 end
return hasRevokes and not isRevokedMessage(revokesOf(false), entry, message.queue, message.id)
end
local function refusalOfFirst(message, state, requeueSource)
if requeueSource and not worker.runsEqualCalls then return {verdict = 'Copy'} end
local copies = copiesOf(message)
local mayBeOvertaken = copies > (message.knownCopies or 0) or (not message.knownCopies and message.hasOldResult)
if mayBeOvertaken then return {verdict = 'Unsure', copies = copies} end
redis.call('SET', message.key .. ':none', '', 'XX')
if state.over then redis.call('DEL', message.key) end
end
local function refusalOfQueue(queue)
if redis.call('EXISTS', cordon) == 1 then return {verdict = 'Shut', againMs = PAUSED_MS} end
local starts, againMs = startsOf(rules, queue, serverTime())
if starts <= 0 then return {verdict = 'Shut', againMs = againMs} end
end
local function isParked(queue) return string.find(redis.call('HGET', rules, queue) or '', '{', 1, true) ~= nil end
local function admit(key) useReserve(key, 0.5) end
local taken, mayRun = {}, {verdict = 'Run'}
local function addInFlight(message, entry)
callOrAllow(admit, 'HSET', inFlight, message.tag, entry)
redis.call('ZADD', index, now(), message.tag)
taken[message.queue] = (taken[message.queue] or 0) + 1
end
local function claimFastPath(message, entry)
addInFlight(message, entry)
recordHeld(message)
return mayRun
end
local function claimWithChecks(message, entry)
local state = readState(message)
local isRecorded = redis.call('HEXISTS', inFlight, message.tag) == 1
if isRecorded then allowBoundedWrites(inFlight) else admit(inFlight) end
local isRepeated = isRecorded and state.isHeld and isOwn(state, message)
if not isRecorded and isParked(message.queue) then return {verdict = 'Park'} end
if not isRepeated then
message.hasOldResult = worker.resultIsLast and hasFinalResult(message)
if isSecondSending(message) then return {verdict = 'Ended'} end
local refusal = (message.isAgain and refusalOfCopy or refusalOfFirst)(message, state, requeueSourceOf(state))
or (not isRecorded and refusalOfQueue(message.queue))
if refusal then return refusal end
if not isRecorded then addInFlight(message, entry) end
recordHeld(message)
if message.isAgain then recordCopyStarted(message) end
end
if isRevokedMessage(revokesOf(true), entry, message.queue, message.id) then
recordDiscard(revokesOf(true), entry, message.queue)
return {verdict = 'Withdrawn'}
end
if not (isRecorded or hasExpired(entry, request.nowMs)) then recordStarts(rules, message.queue, serverTime(), inFlight, {message.tag}) end
return mayRun
end
local function recordFromKeyQueue(message)
allowBoundedWrites(inFlight)
message.hasOldResult = worker.resultIsLast and hasFinalResult(message)
if redis.call('HEXISTS', inFlight, message.tag) == 1 then recordHeld(message) end
return mayRun
end
local replies = {}
for at, message in ipairs(request.messages) do
if not message.tag then
replies[at] = isParked(message.queue) and {verdict = 'Park'} or refusalOfQueue(message.queue) or mayRun
elseif message.isLined then
replies[at] = recordFromKeyQueue(message)
else
replies[at] = (isPlain(message, ARGV[at + 2]) and claimFastPath or claimWithChecks)(message, ARGV[at + 2])
end
end
for queue, count in pairs(taken) do countTaken(rules, queue, count) end
return cjson.encode(replies)
"""
FINISH_ON_RABBIT_LUA = r"""
""" + _IO_BROKERS_RABBITMQ_IN_FLIGHT_CALLS_LUA + r"""local FREE_SECONDS = 600
local AWAITED_SECONDS = 3600
local function write(message, seconds, ...)
local digits = string.format('%d', seconds > 0 and seconds or FREE_SECONDS)
local holder = markOf(message.queue) .. ' ' .. inFlight .. '\n' .. message.tag
local text = (seconds > 0 and 'Over ' .. digits or 'Free') .. '\n' .. holder
return callOrAllow(allowBoundedWrites, 'SET', message.key, text, 'EX', digits, ...)
end
local function writeBack(key, state)
if not state.text then return redis.call('DEL', key) end
redis.call('SET', key, state.text, 'EX', state.isHeld and HELD_SECONDS or state.over or FREE_SECONDS)
end
local function leaveRecord(message)
redis.call('ZREM', index, message.tag, message.tag .. RELEASED)
return redis.call('HDEL', inFlight, message.tag, message.tag .. RELEASED) > 0
end
local function recordFinished(message)
local seconds = message.overSeconds
message.key = sharedKeyOf(message)
local text = write(message, seconds, 'GET')
local wasRecorded = not message.leavesBook or leaveRecord(message)
if text == heldTextOf(message) then return end
local before = stateIn(text)
if (text or wasRecorded) and before.mark ~= markOf(message.queue) then
writeBack(message.key, before)
before = readState(message)
write(message, seconds)
end
local longer = before.over or (seconds > 0 and hasFlag(before, 'isAwaited') and AWAITED_SECONDS)
if before.isHeld and not isOwn(before, message) then
writeBack(message.key, before)
elseif longer and longer > seconds then
write(message, longer)
end
end
for at, message in ipairs(request.messages) do
if (ARGV[at + 2] or '') ~= '' then callOrAllow(allowBoundedWrites, 'RPUSH', prefix .. 'arp:back', ARGV[at + 2]) end
if message.call then recordFinished(message) elseif message.leavesBook then leaveRecord(message) end
end
return #request.messages
"""
KEEP_ON_RABBIT_LUA = r"""
""" + _IO_BROKERS_QUEUE_RULES_LUA + _IO_BROKERS_RABBITMQ_IN_FLIGHT_CALLS_LUA + r"""local function restore(message, entry)
local isReleased = message.isReleased or message.isReleasing
local tag = isReleased and message.tag .. RELEASED or message.tag
if redis.call('HEXISTS', inFlight, tag) == 1 then return true end
local state = readState(message)
local wasUnreleased = isReleased and redis.call('HEXISTS', inFlight, message.tag) == 1
local isReturned = isOwn(state, message) and (state.isHeld or request.canStop)
local isOthers = requeueSourceOf(state)
if not (wasUnreleased or message.isReleasing) and (isReturned or (isOthers and request.canStop)) then return false end
redis.call('HSET', inFlight, tag, entry)
redis.call('ZADD', index, now(), tag)
if wasUnreleased then
redis.call('HDEL', inFlight, message.tag)
redis.call('ZREM', index, message.tag)
return true
end
recordStarts(prefix .. 'arp:traffic', message.queue, serverTime(), inFlight, {message.tag})
if not isOthers then recordHeld(message) end
return true
end
allowBoundedWrites(inFlight)
local replies = {}
for at, message in ipairs(request.messages) do replies[at] = restore(message, ARGV[at + 2]) end
return cjson.encode(replies)
"""
PARK_FROM_RABBIT_LUA = r"""
""" + _IO_BROKERS_KEYED_QUEUES_OPEN_KEY_QUEUES_LUA + _IO_BROKERS_RABBITMQ_IN_FLIGHT_CALLS_LUA + _IO_BROKERS_RABBITMQ_IN_FLIGHT_COPIES_LUA + _IO_BROKERS_RABBITMQ_HELD_ETAS_LUA + r"""local DOUBTED_SECONDS, ACKNOWLEDGED_SECONDS = '86400', '10'
local MAX_COMPARED_ENTRIES = 8
local MAX_BYTES_WHEN_FULL = 256 * 1024
local SHUT = {verdict = 'Shut', againMs = 250}
local queue = request.queue
local rule = redis.call('HGET', prefix .. 'arp:traffic', queue)
local parkedMarkers = prefix .. 'arp:parked:'
local function parkedMarkerOf(call, itsQueue)
local sharedKey, queueKey = parkedMarkers .. call, parkedMarkers .. call .. '@' .. itsQueue
local first, own = unpack(redis.call('MGET', sharedKey, queueKey))
if own or (first and first ~= '' and first ~= itsQueue) then return queueKey, own end
return sharedKey, first
end
local isRefused = type(redis.pcall('SET', parkedMarkers, '', 'XX')) == 'table'
local isShut = isRefused and not (isRedisFull(parkedMarkers) and useReserve(parkedMarkers, 0.5))
for _, each in ipairs(request.acknowledged or {}) do redis.call('EXPIRE', parkedMarkerOf(unpack(each)), ACKNOWLEDGED_SECONDS) end
for _, each in ipairs(request.doubted or {}) do redis.pcall('SET', parkedMarkerOf(unpack(each)), each[2], 'EX', DOUBTED_SECONDS) end
local keyQueues = openKeyQueues(prefix, queue, rule, serverTime())
if request.originals then
local isUnparked = not hasKeyRules(rule) and redis.call('ZSCORE', prefix .. 'arp:parked-queues', queue)
local fates = {}
for at, each in ipairs(request.originals) do
fates[at] = isUnparked and 'Left' or keyQueues.entryIdsOf(each[2], 1)[1] and 'Parked'
or select(2, parkedMarkerOf(each[1], queue)) and 'Left' or 'Lost'
end
return cjson.encode(fates)
end
local parker, caller = redis.call('GET', keyQueues.parkerKey), request.parker or ''
if request.aloneMs == 0 and parker == caller then redis.call('DEL', keyQueues.parkerKey) end
if not hasKeyRules(rule) then
local replies = {}
for at in ipairs(request.messages) do replies[at] = {verdict = 'NoRule'} end
return cjson.encode({answers = replies[1] and replies, listens = true})
end
local isAlone = not parker or (request.aloneMs or request.parker) and (parker == caller or caller == '') or false
if isAlone and (request.aloneMs or 0) > 0 then redis.pcall('SET', keyQueues.parkerKey, caller, 'PX', request.aloneMs) end
redis.pcall('ZADD', prefix .. 'arp:parked-queues', serverTime()[1], queue)
local function endingOf(rank) return rank > 0 and '\6\22' .. math.min(rank, 9) or '' end
local endings = {}
for rank = 0, 9 do endings[rank + 1] = endingOf(rank) end
keyQueues.maintain(endings)
if request.maxPriority and not isShut then keyQueues.state.maxPriority = request.maxPriority end
local declaration = cjson.decode(redis.call('HGET', prefix .. 'arp:wishes', queue) or '{}')
local maxPriority = declaration.maxPriority or tonumber((declaration.arguments or {})['x-max-priority']) or keyQueues.state.maxPriority
local function isParkedAs(entry, message, text)
if entry.attempt ~= string.match(message.call, '^(.*)#') then return false end
local isRead, isSame = pcall(function()
local one, other = cjson.decode(entry.text), cjson.decode(text)
return one.body == other.body and one.headers.task == other.headers.task and one.headers.eta == other.headers.eta
end)
return isRead and isSame
end
local function isAlreadyParked(message, text)
for _, entryId in ipairs(keyQueues.entryIdsOf(message.id, MAX_COMPARED_ENTRIES)) do
if isParkedAs(keyQueues.entryOf(entryId), message, text) then return true end
end
end
local function refusalOf(message, text)
if isSecondSending(message) then return {verdict = 'Ended'} end
if not message.isAgain then
local copies = copiesOf(message)
return copies > (message.knownCopies or 0) and {verdict = 'Unsure', copies = copies} or nil
end
if select(2, parkedMarkerOf(message.call, queue)) or isAlreadyParked(message, text) then return {verdict = 'Copy'} end
local state = readState(message)
return refusalOfCopy(message, state, requeueSourceOf(state))
end
local holds = request.canHold and request.messages[1] and not heldEtas.isTrusted(queue) or nil
local function park(message, text)
local function hold(id, nowMs, delayMs)
heldEtas.note(queue, id, nowMs, delayMs)
message.delayMs = delayMs
return true
end
local rank, bytes = maxPriority - math.max(0, math.min(message.priority or 0, maxPriority)), keyQueues.state.bytes
if keyQueues.hasWorkLeft then
redis.call('LPUSH', prefix .. queue .. endingOf(rank), text)
else
keyQueues.admit(text, {ending = endingOf(rank), rank = rank, isRabbit = true, hold = holds and hold})
if keyQueues.state.bytes == bytes then return end
end
redis.call('SET', parkedMarkerOf(message.call, queue), queue, 'EX', DOUBTED_SECONDS)
if message.isAgain then recordCopyStarted(message) end
end
local replies, hasParked = {}, false
for at, message in ipairs(request.messages) do
message.tag, message.queue = string.match(message.call, '^(.*)#'), queue
replies[at] = (isShut or not (request.exceeds or keyQueues.hasCapacity())) and SHUT or refusalOf(message, ARGV[at + 2])
if not replies[at] then
park(message, ARGV[at + 2])
replies[at], hasParked = {verdict = message.delayMs and 'Early' or 'Parked', delayMs = message.delayMs}, true
elseif holds and replies[at].verdict == 'Copy' then
redis.pcall('SET', parkedMarkerOf(message.call, queue), queue, 'EX', DOUBTED_SECONDS)
end
end
if hasParked then wakeWorker(prefix .. 'arp:bell:' .. queue) end
local freeBytes = (isShut or keyQueues.hasWorkLeft) and 0 or keyQueues.freeBytes()
if isRefused then freeBytes = math.min(freeBytes, math.max(0, MAX_BYTES_WHEN_FULL - keyQueues.state.bytes)) end
local reading = {answers = replies[1] and replies, holds = holds, room = freeBytes, listens = freeBytes > 0 and isAlone}
keyQueues.close()
return cjson.encode(reading)
"""
TAKE_FROM_REDIS_LUA = r"""
""" + _IO_BROKERS_KEYED_QUEUES_OPEN_KEY_QUEUES_LUA + _IO_BROKERS_QUEUE_RULES_LUA + _IO_BROKERS_REVOKES_DISCARDS_LUA + r"""local inFlight, index = KEYS[1], KEYS[2]
local worker, request = cjson.decode(ARGV[1]), cjson.decode(ARGV[2])
local first, maxMessages, runningCount = request.first, request.most, request.atWork
local reply, facts, taken, bytes = {''}, {}, 0, 0
local capacity = math.huge
local function addFact(name, fact)
facts[name] = facts[name] or {}
table.insert(facts[name], fact)
end
local revokedKey = worker.lists .. 'arp:eta:revoked'
local unfound = redis.call('EXISTS', worker.rules, revokedKey, worker.marks, worker.deaths, worker.rest, worker.void)
local function has(key)
local exists = unfound > 0 and redis.call('EXISTS', key) == 1
if exists then unfound = unfound - 1 end
return exists
end
local hasRules = has(worker.rules)
local revokes = {prefix = worker.lists, hasRevokes = has(revokedKey), hasMarks = has(worker.marks)}
local mayBeRevoked, hasDeaths = revokes.hasRevokes or revokes.hasMarks, has(worker.deaths)
if has(worker.rest) then maxMessages, facts.rests = 0, true end
if unfound > 0 and first < tonumber(redis.call('GET', worker.void) or '0') then return {'{}'} end
for _, tag in ipairs(request.ended or {}) do
if type(redis.pcall('HDEL', inFlight, tag)) == 'table' then facts.keepsEnded = true else redis.call('ZREM', index, tag) end
end
if request.parent then
local front = redis.pcall('LINDEX', worker.lists .. request.queues[1] .. request.defaultStep, -1)
local function header(name)
local _, last = string.find(type(front) == 'string' and front or '', '"' .. name .. '":', 1, true)
return last and string.match(front, '^%s*"?([^",}]*)', last + 1)
end
if header('parent_id') ~= request.parent or header('retries') ~= '0' then
facts.againMs = 0
return {cjson.encode(facts)}
end
end
local queues, listsByStep, isAnyFilled = {}, {}, false
local function checkList(queue, s, key)
local length = redis.pcall('LLEN', key)
if length ~= 0 and type(length) == 'number' then
listsByStep[s] = listsByStep[s] or {}
table.insert(listsByStep[s], {key = key, queue = queue, left = length, number = (s - 1) * #request.queues + queue.number})
queue.waiting, isAnyFilled = queue.waiting + length, true
end
return length ~= 0
end
local function areListsEmpty()
local keys = {}
for _, name in ipairs(request.queues) do
for _, step in ipairs(request.steps) do keys[#keys + 1] = worker.lists .. name .. step end
end
return #keys <= 1000 and redis.pcall('EXISTS', unpack(keys)) == 0
end
local isIdle = #request.queues > 1 and runningCount == 0 and #(request.ended or {}) == 0 and areListsEmpty()
local function scanLists(queue)
local name, keys = queue.name, {}
checkList(queue, 1, worker.lists .. name .. request.steps[1])
if #request.steps > 1 and (queue.waiting <= maxMessages or hasDeaths) then
for s = 2, #request.steps do keys[s - 1] = worker.lists .. name .. request.steps[s] end
local unseen = redis.call('EXISTS', unpack(keys))
for at = 1, unseen > 0 and #keys or 0 do
if unseen > 0 and checkList(queue, at + 1, keys[at]) then unseen = unseen - 1 end
end
end
end
local time = hasRules and redis.call('TIME')
local function addKeyQueuesAsList(queue, step)
local keyQueues = queue.keyQueues
local rank, s = keyQueues.nextRank(), 1
if not rank then return end
while s < #request.steps and tonumber(string.match(request.steps[s + 1], '%d$') or 0) <= rank do s = s + 1 end
if s <= step then return end
listsByStep[s], isAnyFilled = listsByStep[s] or {}, true
local number = (s - 1) * #request.queues + queue.number
table.insert(listsByStep[s], {key = keyQueues.base, keyQueues = keyQueues, queue = queue, left = math.huge, number = number, step = s})
return true
end
local function mayShareLists()
local names = table.concat(request.queues, '\n') .. '\n'
for _, step in ipairs(request.steps) do
if step ~= '' and string.find(names, step .. '\n', 1, true) then return true end
end
end
local function scanKeyQueues(queue)
queue.keyQueues = openKeyQueues(worker.lists, queue.name, queue.rule, time)
queue.keyQueues.maintain(request.steps, inFlight .. '\n' .. worker.tagHead, not (hasDeaths or mayShareLists()))
addKeyQueuesAsList(queue, 0)
end
for q, name in ipairs(request.queues) do
local queue = {name = name, number = q - 1, waiting = 0, tags = {}, uncounted = 0}
queues[q], queue.rule = queue, hasRules and redis.call('HGET', worker.rules, name)
if hasKeyRules(queue.rule) then scanKeyQueues(queue) elseif not isIdle then scanLists(queue) end
queue.hasRate = queue.rule and (string.find(queue.rule, '^%d+ %d+ [1-9]') or hasThrottle(queue.rule) or queue.keyQueues and queue.keyQueues.hasRate)
end
time = time or (isAnyFilled and redis.call('TIME'))
revokes.nowMs = mayBeRevoked and time and time[1] * 1000 + time[2] / 1000
if isAnyFilled then redis.call('HLEN', inFlight) end
local function freeSlots()
if worker.mostBytes and bytes >= worker.mostBytes then return 0 end
return math.min(maxMessages - taken, capacity - runningCount - taken)
end
local function startsLeft(queue)
queue.starts = queue.starts or (queue.rule and startsOf(worker.rules, queue.name, time) or math.huge)
return queue.starts - #queue.tags
end
local function wanted(list) return math.min(list.left, freeSlots(), startsLeft(list.queue)) end
local entries = {}
local function recordInFlight()
if #entries == 0 then return end
redis.call('HSET', inFlight, unpack(entries))
local scores, count = {}, #entries
for at = 1, count, 2 do scores[at], scores[at + 1] = time[1], entries[count - at] end
redis.call('ZADD', index, unpack(scores))
entries = {}
end
local byte, format = string.byte, string.format
local function isObject(text)
if byte(text, 1) == 123 and byte(text, -1) == 125 then return true end
return string.find(text, '^%s*{') and string.find(text, '}%s*$', -100)
end
local function discardReason(queue, text)
if not (mayBeRevoked or queue.hasRate) then return end
if queue.checkedText ~= text then
queue.checkedText = text
queue.reason = mayBeRevoked and isRevokedMessage(revokes, text, queue.name) and 'Revoked'
or queue.hasRate and hasExpired(text, request.nowMs) and 'Expired'
end
return queue.reason
end
local function mayDiscardNext(list)
local queue = list.queue
if not (mayBeRevoked or queue.hasRate) or list.left <= 0 or freeSlots() <= 0 then return false end
if not queue.rule or string.sub(queue.rule, 1, 1) == '1' then return false end
return discardReason(queue, redis.call('LINDEX', list.key, -1) or '')
end
local function nextTag(queue)
if not queue.tagHead then queue.tagHead, queue.entryEnd = worker.tagHead .. queue.name, ', "", ' .. cjson.encode(queue.name) .. ']' end
return queue.tagHead .. format(':%d', first + taken)
end
local function take(list, text, tag, isMerged)
local queue, at = list.queue, #entries
entries[at + 1], entries[at + 2] = tag, '[' .. (isObject(text) and text or cjson.encode(text)) .. queue.entryEnd
local reason = discardReason(queue, text)
if isMerged or reason then queue.uncounted = queue.uncounted + 1 else queue.tags[#queue.tags + 1] = tag end
if reason == 'Revoked' then
addFact('withdrawn', taken)
recordDiscard(revokes, text, queue.name)
end
reply[taken * 2 + 2], reply[taken * 2 + 3] = list.number, text
taken, bytes = taken + 1, bytes + #text
if at >= 998 then recordInFlight() end
end
""" + _IO_BROKERS_REDIS_IN_FLIGHT_SUSPECTS_LUA + r"""local MAX_DUPLICATE_BYTES = 4 * 1024 * 1024
local function takeFromKeyQueues(list, quota)
local before = taken
local function mayRunHere(text) return not hasDeaths or mayRun(list, text) end
if mayBeRevoked or list.queue.hasRate then list.keyQueues.isDiscarded = function(text) return discardReason(list.queue, text) end end
while not list.isClosed and taken - before < quota and freeSlots() > 0 do
local tag = nextTag(list.queue)
local text, key = list.keyQueues.take(inFlight, tag, startsLeft(list.queue) > 0, mayRunHere)
if not text then break end
addFact('lined', taken)
if worker.wantsKeys then addFact('keys', key or false) end
take(list, text, tag, not key)
if #queues > 1 and freeSlots() > 0 and addKeyQueuesAsList(list.queue, list.step) then list.isClosed = true end
if not key and bytes > MAX_DUPLICATE_BYTES then list.isClosed = true end
end
return taken - before
end
local function takeFrom(list, quota)
if list.keyQueues then return takeFromKeyQueues(list, quota) end
local before = taken
while not list.isClosed do
local count = math.min(wanted(list), quota - (taken - before), worker.mostBytes and 1 or math.huge)
if count <= 0 and taken - before < quota and mayDiscardNext(list) then count = 1 end
if count <= 0 then break end
local front, takenBefore = -1 - (list.skipped and #list.skipped or 0), taken
local texts = mayRefuseMidway and redis.call('LRANGE', list.key, front, front) or redis.call('RPOP', list.key, count) or {}
if mayRefuseMidway then count = 1 end
list.left = #texts < count and 0 or list.left - count
for at = 1, #texts do
if not hasDeaths or mayRun(list, texts[at]) then take(list, texts[at], nextTag(list.queue)) end
end
if mayRefuseMidway and taken > takenBefore then
recordInFlight()
redis.call('LREM', list.key, -1, texts[1])
end
end
return taken - before
end
local function eachList(visit)
for s = 1, #request.steps do
for _, list in ipairs(listsByStep[s] or {}) do visit(list) end
end
end
if isAnyFilled then
requireMemory(inFlight)
if hasDeaths then eachList(function(list) if maxMessages > 0 then takeSuspectsFirst(list, takeFrom) end end) end
for s = 1, #request.steps do
local lists = listsByStep[s]
local quota = lists and worker.takesTurns and #lists > 1 and 1 or math.huge
while lists and taken < maxMessages do
local count = 0
for _, list in ipairs(lists) do count = count + takeFrom(list, quota) end
if count == 0 or quota > 1 then break end
end
end
if hasDeaths then eachList(requeueSkipped) end
recordInFlight()
end
if taken > 0 and worker.enlisting then redis.call('HSETNX', unpack(worker.enlisting)) end
for _, queue in ipairs(queues) do
local takenCount = #queue.tags + queue.uncounted
local hasMessages, isOpen, hasMerged, rule, keyQueues = queue.waiting > takenCount, true, false, queue.rule, queue.keyQueues
if takenCount > 0 then countTaken(worker.rules, queue.name, takenCount) end
if keyQueues then
keyQueues.finish()
hasMessages, hasMerged = keyQueues.hasReadyKeys(), keyQueues.hasMerged()
facts.againMs = math.min(facts.againMs or math.huge, keyQueues.againMs())
if worker.parks then addFact('parking', {queue = queue.name, listens = keyQueues.needsParker()}) end
keyQueues.close()
end
if rule then
recordStarts(worker.rules, queue.name, time, inFlight, queue.tags)
local count, againMs = startsOf(worker.rules, queue.name, time)
local weight = tonumber(string.match(rule, '^%d+ %d+ %d+ (%d+)'))
if count < math.huge then addFact('limited', {queue = queue.name, count = count, againMs = againMs, hasMessages = hasMessages}) end
if hasThrottle(rule) then addFact('throttles', queue.name) end
if weight then addFact('weights', {queue = queue.name, weight = weight}) end
isOpen = count > 0 or (not keyQueues and queue.uncounted > 0)
end
local hasMore = (hasMessages and isOpen) or hasMerged
if hasMore and taken > 0 then facts.hasMore = true end
if worker.bells then
redis.call('DEL', worker.bells .. queue.name)
if hasMore then wakeWorker(worker.bells .. queue.name) end
end
end
if request.defaultStep and not request.isAhead then
""" + _IO_BROKERS_REDIS_IN_FLIGHT_IDLE_WORKERS_LUA + r"""end
reply[1] = cjson.encode(facts)
return reply
"""
LIST_TAGS_LUA = r"""
""" + _IO_REDIS_BOUNDED_WRITES_LUA + r"""local inFlight, request = KEYS[1], cjson.decode(ARGV[1])
if request.voidBelow and request.voidBelow > tonumber(redis.call('GET', request.void) or '0') then
allowBoundedWrites(inFlight)
redis.call('SET', request.void, string.format('%d', request.voidBelow), 'EX', 3600)
end
local tags = {}
for _, tag in ipairs(request.podHead and redis.call('HKEYS', inFlight) or {}) do
if string.sub(tag, 1, #request.podHead) == request.podHead then tags[#tags + 1] = tag end
end
return tags
"""
REQUEUE_LUA = r"""
""" + _IO_BROKERS_REDIS_WAKE_WORKER_LUA + _IO_REDIS_BOUNDED_WRITES_LUA + r"""local inFlight, index = KEYS[1], KEYS[2]
local moved, wakeLists = 0, {}
allowBoundedWrites(inFlight)
for i = 1, #ARGV, 4 do
local tag, list, wakeList, text = unpack(ARGV, i, i + 3)
if type(redis.pcall('LLEN', list)) == 'number' and redis.call('HEXISTS', inFlight, tag) == 1 then
redis.call('RPUSH', list, text)
redis.call('HDEL', inFlight, tag)
redis.call('ZREM', index, tag)
if wakeList ~= '' then wakeLists[wakeList] = true end
moved = moved + 1
end
end
for wakeList in pairs(wakeLists) do wakeWorker(wakeList) end
return moved
"""
END_UNIQUE_LUA = r"""
""" + _IO_BROKERS_KEYED_QUEUES_OPEN_KEY_QUEUES_LUA + r"""local prefix = ARGV[1]
local opened = {}
local function report(header, id, how, outcome)
if how == 'Ended' then outcome = nil end
local name, queue = string.match(header, '^(%x+) (.+)')
if not name then return 'Done' end
local base = prefix .. 'arp:lines:' .. queue .. '$'
local group = cjson.decode(redis.call('HGET', base .. 'calls', name) or '{}')
local alone = how ~= 'Replaced' and how ~= 'Cancelled' and not group.waiting and not group.family and group.running
local isAlone = alone and alone.id == id and not alone.mark
if isAlone and redis.call('EXISTS', base .. 'merged$' .. alone.merged, base .. 'family$' .. name) == 0 then
redis.call('HDEL', base .. 'calls', name)
if alone.awayUntil then redis.call('ZREM', base .. 'timers', name) end
return 'Done'
end
allowBoundedWrites(base)
opened[queue] = opened[queue] or openKeyQueues(prefix, queue, redis.call('HGET', prefix .. 'arp:traffic', queue), redis.call('TIME'))
local keyQueues = opened[queue]
keyQueues.beginWrites()
if how == 'Gone' or group.running and group.running.isCancelled then outcome = false end
if how == 'Replaced' then
keyQueues.recordReplaced(name, id)
elseif how == 'Cancelled' then
keyQueues.recordCancelled(name, id)
elseif keyQueues.endPrimary(name, id, outcome, how == 'Unshared') then
keyQueues.close()
return 'Wanted'
end
keyQueues.close()
if keyQueues.count() > 0 then wakeWorker(prefix .. 'arp:bell:' .. queue) end
return 'Done'
end
local replies = {}
for at = 2, #ARGV, 4 do replies[#replies + 1] = report(unpack(ARGV, at, at + 3)) end
return table.concat(replies, ' ')
"""
POLL_PRIMARY_LUA = r"""
""" + _IO_BROKERS_KEYED_QUEUES_OPEN_KEY_QUEUES_LUA + _IO_BROKERS_REVOKES_DISCARDS_LUA + r"""local prefix, header, id, activity = unpack(ARGV)
local name, queue = string.match(header, '^(%x+) (.+)')
local base = name and prefix .. 'arp:lines:' .. queue .. '$'
local group = cjson.decode(name and redis.call('HGET', base .. 'calls', name) or '{}')
local primary = group.running
if not primary or primary.id ~= id then
local revokedMs = tonumber(redis.call('ZSCORE', prefix .. 'arp:eta:revoked', replacedCallMember(id)))
local isRevoked = revokedMs and redis.call('TIME')[1] * 1000 - revokedMs < (activity == 'Active' and 10800000 or 30000)
return cjson.encode(isRevoked and {status = 'Revoked', replacedAt = revokedMs} or {status = 'Ended'})
end
local poll = {status = primary.isRevoked and 'Revoked' or primary.book and 'Running' or 'Away', replacedAt = primary.replacedAt}
if primary.isReplaced or redis.call('EXISTS', base .. 'merged$' .. primary.merged) == 1 then
allowBoundedWrites(base)
local keyQueues = openKeyQueues(prefix, queue, redis.call('HGET', prefix .. 'arp:traffic', queue), redis.call('TIME'))
poll.merged = keyQueues.pollPrimary(name, group, activity == 'Active')
keyQueues.close()
end
return cjson.encode(poll)
"""
REVOKE_UNIQUE_LUA = r"""
""" + _IO_BROKERS_KEYED_QUEUES_OPEN_KEY_QUEUES_LUA + _IO_BROKERS_REVOKES_DISCARDS_LUA + r"""local REPLY_TTL_MS = 10000
local prefix, id = ARGV[1], ARGV[2]
local replyKey = prefix .. 'arp:lines:' .. '$revoked$' .. id
local primary = redis.call('GET', replyKey)
if not primary then
local time = redis.call('TIME')
allowBoundedWrites(replyKey)
for _, queue in ipairs(redis.call('SMEMBERS', prefix .. 'arp:lined')) do
local keyQueues = openKeyQueues(prefix, queue, redis.call('HGET', prefix .. 'arp:traffic', queue), time)
keyQueues.beginWrites()
local isFound, runningId = keyQueues.revokeGroup(id)
keyQueues.close()
if isFound then
primary = runningId
wakeWorker(prefix .. 'arp:bell:' .. queue)
break
end
end
if primary then
redis.call('ZADD', prefix .. 'arp:eta:revoked', time[1] .. string.format('%03d', time[2] / 1000), replacedCallMember(primary))
redis.call('PEXPIRE', prefix .. 'arp:eta:revoked', 604800000)
end
redis.call('SET', replyKey, primary or id, 'PX', REPLY_TTL_MS)
end
return primary and primary ~= id and {id, primary} or {id}
"""
COUNT_JOINED_LUA = r"""
local before = redis.call('HGET', KEYS[1], ARGV[2])
if not before then
before = redis.call('HINCRBY', KEYS[1], ARGV[1], ARGV[3]) - ARGV[3]
redis.call('HSET', KEYS[1], ARGV[2], string.format('%d', before))
end
redis.call('EXPIRE', KEYS[1], 86400)
return tonumber(before)
"""
WRITE_LOGS_LUA = r"""
""" + _IO_LOGS_LOG_INDEX_LUA + r"""local maxmemory, used = tonumber(ARGV[1]), tonumber(ARGV[2]) or 0
local isFull = (maxmemory or 0) > 0 and used > maxmemory * 0.9
local limit = maxmemory or math.max(used, 30000000)
local maxBytes = 16777216
if limit > 0 then maxBytes = math.min(maxBytes, limit / 20) end
if redis.call('EXISTS', texts, index, sizes, ages) < 4 then redis.call('DEL', texts, index, sizes, ages) end
for at = 3, #ARGV, 5 do
local id, task = string.gsub(ARGV[at], '\n', ' '), string.gsub(ARGV[at + 1], '\n', ' ')
local rest = task .. '\n' .. string.rep('0', 14 - #ARGV[at + 2]) .. ARGV[at + 2] .. '\n' .. id
local state, text = ARGV[at + 3], ARGV[at + 4]
if text == '' or not isFull then drop('Unfinished ' .. rest) end
if text ~= '' and not isFull then
local entry = state .. ' ' .. rest
local group, byId = parts(entry)
drop(entry)
redis.call('HSET', texts, entry, text)
redis.call('ZADD', index, 0, 'g' .. entry, 0, byId)
redis.call('ZADD', ages, nowMs, entry)
count(entry, group, #text, 1)
end
end
dropOlderThan(604800000)
local function groupToShrink()
local hasSuccess = redis.call('ZRANGEBYLEX', index, '[gSucceeded ', '(gSucceeded!', 'LIMIT', 0, 1)[1]
for _, group in ipairs(redis.call('ZREVRANGE', sizes, 0, hasSuccess and -1 or 0)) do
if not hasSuccess or string.find(group, '^Succeeded ') then return group end
end
end
for _ = 1, 2000 do
if (tonumber(redis.call('HGET', texts, 'bytes')) or 0) <= maxBytes then break end
local group = groupToShrink()
if not group then break end
local oldest = redis.call('ZRANGEBYLEX', index, '[g' .. group .. '\n', '(g' .. group .. '\v', 'LIMIT', 0, 1)[1]
if oldest then drop(string.sub(oldest, 2)) else redis.call('ZREM', sizes, group) end
end
for _, key in ipairs(KEYS) do redis.call('PEXPIRE', key, 604800000) end
return isFull and 0 or 1
"""
CLAIM_STEPS_LUA = r"""
""" + _IO_WORKER_DRIVEN_RUNS_REDIS_RECORDS_LUA + _IO_WORKER_DRIVEN_RUNS_REDIS_RECORD_CLAIM_LUA + _IO_RESULTS_REDIS_STORED_STATUS_LUA + _IO_REDIS_BOUNDED_WRITES_LUA + r"""local prefix, verdicts = ARGV[1], {}
local function hasStoredEnd(resultKey)
if resultKey == '' then return true end
local status = storedStatus(resultKey)
return status == 'SUCCESS' or status == 'FAILURE'
end
local function decide(uid, step, outcome, resultKey, isChordMember)
local run = readRun(prefix, uid, step)
local owner, earlier = run.owner, run.earlier
if owner == 'Operator' then
local mustSendErrbacks = outcome == 'Failed' and string.match(earlier or '', '^%S+') == outcome and not hasStoredEnd(resultKey)
return mustSendErrbacks and 'Granted' or 'TakenOver'
end
if owner == 'Finished' then return 'Duplicate' end
if not run.index then
return redis.call('EXISTS', prefix .. 'arp:r:' .. uid .. ':h') == 1 and 'TakenOver' or 'Unrecorded'
end
if earlier then
local isStored = hasStoredEnd(resultKey)
if string.match(earlier, '^%S+') == outcome then return (isChordMember or not isStored) and 'Granted' or 'Duplicate' end
if isStored then return 'Duplicate' end
redis.call('HSET', run.key, 'owner', 'Operator')
flag(run)
return 'TakenOver'
end
recordClaim(run, step, outcome)
return 'Granted'
end
allowBoundedWrites(recordKey(prefix, ''))
for at = 2, #ARGV, 5 do
verdicts[#verdicts + 1] = decide(ARGV[at], ARGV[at + 1], ARGV[at + 2], ARGV[at + 3], ARGV[at + 4] ~= '')
end
updateIndexes()
return verdicts
"""
END_STEPS_LUA = r"""
""" + _IO_WORKER_DRIVEN_RUNS_REDIS_RECORDS_LUA + _IO_WORKER_DRIVEN_RUNS_REDIS_RECORD_CLAIM_LUA + _IO_BROKERS_REDIS_WAKE_WORKER_LUA + _IO_RESULTS_REDIS_STORED_STATUS_LUA + _IO_REDIS_RESERVE_LUA + r"""local request = cjson.decode(ARGV[1])
local brokerDb, resultsDb, selectedDb = request.brokerDb, request.resultsDb, request.brokerDb
local replies, wakeLists, tags = {}, {}, {}
local function selectDb(db)
if db ~= selectedDb then redis.call('SELECT', db) end
selectedDb = db
end
local function isWritable(key)
if redis.call('EXISTS', key) == 0 then return true end
local status = storedStatus(key)
return status and status ~= 'SUCCESS' and status ~= 'FAILURE' and status ~= 'REVOKED'
end
local function endStep(step, at, undo)
local field, resultsAt = string.format('%d', step.index), at + #step.messages
selectDb(resultsDb)
local run = readRun(request.prefix, step.uid, field)
if not run.index or run.owner or run.earlier then return false end
for i, result in ipairs(step.results) do
local key, text = result.key, ARGV[resultsAt + i]
if not isWritable(key) then return false end
if result.ttl == 0 then redis.call('SET', key, text) else redis.call('SETEX', key, result.ttl, text) end
undo[#undo + 1] = {resultsDb, 'DEL', key}
end
for i, message in ipairs(step.messages) do
selectDb(brokerDb)
redis.call('LPUSH', message.list, ARGV[at + i])
undo[#undo + 1] = {brokerDb, 'LTRIM', message.list, 1, -1}
end
selectDb(resultsDb)
recordClaim(run, field, 'Succeeded')
for i, result in ipairs(step.results) do
if not result.isSilent then redis.call('PUBLISH', result.key, ARGV[resultsAt + i]) end
end
return true
end
local hasMemory, at = useReserve(recordKey(request.prefix, '')), 1
for i, step in ipairs(request.steps) do
local undo = {}
local isEnded = hasMemory and select(2, pcall(endStep, step, at, undo)) == true
replies[i] = isEnded and 'Ended' or 'Declined'
at = at + #step.messages + #step.results
if isEnded then
tags[#tags + 1] = step.tag
for _, message in ipairs(step.messages) do
if message.wakeList then wakeLists[message.wakeList] = true end
end
else
for _, command in ipairs(undo) do
selectDb(command[1])
redis.call(unpack(command, 2))
end
end
end
selectDb(resultsDb)
updateIndexes()
selectDb(brokerDb)
for wakeList in pairs(wakeLists) do wakeWorker(wakeList) end
for from = 1, #tags, 1000 do
redis.call('ZREM', KEYS[2], unpack(tags, from, math.min(from + 999, #tags)))
redis.call('HDEL', KEYS[1], unpack(tags, from, math.min(from + 999, #tags)))
end
return replies
"""
HAS_STEP_ENDED_LUA = r"""
""" + _IO_WORKER_DRIVEN_RUNS_REDIS_RECORDS_LUA + _IO_RESULTS_REDIS_STORED_STATUS_LUA + r"""local prefix, stepId, resultKey, step, isChordMember, givenStatus = unpack(ARGV)
local run48, status = run48Of(stepId), givenStatus or storedStatus(resultKey)
local hasOutcome = status == 'SUCCESS' or status == 'FAILURE' or status == 'REVOKED'
local function hasEnded()
local index, owner, claim
if step ~= '' then index, owner, claim = unpack(redis.call('HMGET', recordKey(prefix, run48), 'index', 'owner', step)) end
if owner == 'Finished' then return true end
if index and not owner then return claim and hasOutcome end
if redis.call('HEXISTS', prefix .. 'arp:runs:' .. tonumber(string.sub(run48, 1, 2), 16), run48) == 1 then return hasOutcome end
if redis.call('EXISTS', prefix .. 'arp:e:' .. run48) == 1 then return true end
if step == '' or owner then return hasOutcome end
return status == 'SUCCESS' and isChordMember == ''
end
return hasEnded() and 1 or 0
"""
RUN_COMMANDS_LUA = r"""
""" + _IO_REDIS_RESERVE_LUA + r"""if ARGV[1] == 'Bounded' or ARGV[1] == 'AppBounded' then allowBoundedWrites(ARGV[2]) else useReserve(ARGV[2]) end
local call = redis.call
if ARGV[1] == 'AppBounded' or ARGV[1] == 'AppReserve' then
local probe = redis.pcall('SET', ARGV[2] .. ':arp-probe', '', 'XX')
if type(probe) == 'table' and probe.err then return probe end
call = redis.pcall
end
local replies, at = {}, 3
while at <= #ARGV do
local last = at + ARGV[at]
if ARGV[at + 1] == 'EVALSHA' then
local lastKey = at + 3 + ARGV[at + 3]
replies[#replies + 1] = scripts[ARGV[at + 2]]({unpack(ARGV, at + 4, lastKey)}, {unpack(ARGV, lastKey + 1, last)}) or false
else
replies[#replies + 1] = call(unpack(ARGV, at + 1, last))
end
at = last + 1
end
return replies
"""
READ_CLUSTER_TIME_LUA = r"""
local offsetMs = tonumber(redis.call('GET', KEYS[1]))
if not offsetMs or redis.call('PTTL', KEYS[1]) > 60000 then return nil end
local time = redis.call('TIME')
return time[1] * 1000 + math.floor(time[2] / 1000) - offsetMs
"""
FAILED_CALLS_LUA = r"""
""" + _IO_REDIS_RESERVE_LUA + r"""local MAX_SHARE, MAX_BYTES = 0.05, 32 * 1024 * 1024
local MAX_USED_SHARE = 0.75
local MAX_TRIALS, RETENTION_MS = 200, 86400000
local prefix, key = ARGV[1], ARGV[1] .. 'arp:failing:' .. ARGV[2]
local recordKey, sizesKey = key .. ':release', prefix .. 'arp:dead:$sizes'
local pool = cjson.decode(ARGV[3] == 'review' and ARGV[4] or redis.call('GET', recordKey) or '{"otherPods":{},"maxKept":{}}')
local function nameOf(trial) return trial.release .. ':' .. trial.queue .. ':' .. trial.task end
local function pendingKey(trial) return key .. ':pending:' .. nameOf(trial) end
local function deadKey(queue) return prefix .. 'arp:dead:' .. queue end
local function roomIn(queue) return (pool.maxKept[queue] or 10000) - redis.call('LLEN', deadKey(queue)) end
local function save(trial)
redis.call('HSET', key, nameOf(trial), cjson.encode(trial))
redis.call('PEXPIRE', key, RETENTION_MS)
end
local function isAmong(names, task)
for _, name in ipairs(names) do
if name == task or (#name >= 200 and string.sub(task, 1, #name) == name) then return true end
end
return false
end
local function sizesOf(list)
local bytes, largest = string.match(redis.call('HGET', sizesKey, list) or '0 0', '(%d+) (%d+)')
bytes = math.min(bytes, largest * redis.call('LLEN', list))
return bytes, bytes > 0 and tonumber(largest) or 0
end
local function push(list, letter)
local bytes, largest = sizesOf(list)
redis.call('LPUSH', list, letter)
redis.call('HSET', sizesKey, list, string.format('%d %d', bytes + #letter, math.max(largest, #letter)))
redis.call('EXPIRE', sizesKey, 7776000)
end
local function spareBytes()
if isRedisFull(key) then return 0 end
local used, limit = readMemory()
local spare = limit > 0 and math.min(limit * MAX_SHARE, MAX_BYTES) or MAX_BYTES
for _, list in ipairs(redis.call('HKEYS', sizesKey)) do
local bytes = sizesOf(list)
if bytes == 0 then redis.call('HDEL', sizesKey, list) end
spare = spare - bytes
end
return limit > 0 and math.min(spare, limit * MAX_USED_SHARE - used) or spare
end
local function countNotKept(queue, count)
if count == 0 then return end
redis.call('INCRBY', deadKey(queue) .. '$notKept', count)
redis.call('PEXPIRE', deadKey(queue) .. '$notKept', RETENTION_MS)
end
local function trialOf(pod, queue, task)
if not pool.release then return nil end
local trial = {release = pool.otherPods[pod] or pool.release, queue = queue, task = task}
local text = redis.call('HGET', key, nameOf(trial))
trial = text and cjson.decode(text) or trial
local isOpen = pool.isJudged and trial.release == pool.release and not isAmong(pool.workingTasks, task)
return (trial.isFailing or isOpen and (text or redis.call('HLEN', key) < MAX_TRIALS)) and trial or nil
end
local function keepPending(trial, letter, spare)
local list = pendingKey(trial)
if sizesOf(list) + 2 * #letter <= spare and redis.call('LLEN', list) < roomIn(trial.queue) then
push(list, letter)
redis.call('PEXPIRE', list, RETENTION_MS)
else
trial.notKept = (trial.notKept or 0) + 1
end
save(trial)
end
local operations = {}
function operations.keep()
local queue, isUnknown, letter = ARGV[5], ARGV[7] == '1', ARGV[8]
local trial = trialOf(ARGV[4], queue, ARGV[6])
if not (trial or isUnknown) then return 0 end
if trial then letter = '{"release":' .. cjson.encode(trial.release) .. ',' .. string.sub(letter, 2) end
local askedFor = tonumber(redis.call('HGET', prefix .. 'arp:traffic' .. ':failed', queue))
if askedFor then
if isRedisFull(key) then return 0 end
if redis.call('LPUSH', deadKey(queue), letter) > askedFor then redis.call('RPOP', deadKey(queue)) end
return 1
end
local spare = spareBytes()
allowBoundedWrites(key)
if not (isUnknown or trial.isFailing) then
keepPending(trial, letter, spare)
elseif #letter <= spare and roomIn(queue) > 0 then
push(deadKey(queue), letter)
else
countNotKept(queue, 1)
end
return 1
end
local function applyVerdict(trial)
local list = pendingKey(trial)
local isFailing = pool.namesOnlySome or isAmong(pool.failingTasks, trial.task)
if isFailing == (trial.isFailing or false) then return end
for _ = 1, isFailing and math.min(roomIn(trial.queue), redis.call('LLEN', list)) or 0 do
push(deadKey(trial.queue), redis.call('LINDEX', list, -1))
redis.call('RPOP', list)
end
countNotKept(trial.queue, (trial.notKept or 0) + redis.call('LLEN', list))
redis.call('DEL', list)
trial.isFailing, trial.notKept = isFailing, nil
save(trial)
end
function operations.review()
allowBoundedWrites(key)
redis.call('HDEL', key, 'pool')
local fields = redis.call('HGETALL', key)
if not pool.isJudged and #fields == 0 then return redis.call('DEL', recordKey) end
redis.call('SET', recordKey, ARGV[4], 'PX', RETENTION_MS)
redis.call('PEXPIRE', key, RETENTION_MS)
for i = 1, #fields, 2 do
local trial = cjson.decode(fields[i + 1])
local isCurrent = trial.release == pool.release
if isCurrent and not isAmong(pool.workingTasks, trial.task) then
applyVerdict(trial)
elseif isCurrent or not isAmong(pool.running, trial.release) then
redis.call('DEL', pendingKey(trial))
redis.call('HDEL', key, fields[i])
end
end
return 1
end
return operations[ARGV[3]]()
"""
REPORT_CALL_LUA = r"""
""" + _IO_REDIS_BOUNDED_WRITES_LUA + r"""local KEEP = -1
local BACKOFF_MS = 1000
local MIN_TRIAL_MS, MAX_TRIAL_MS = 250, 30000
local FIRST_INTERVAL_MS, FIRST_GROWTH = 250, 0.02
local RESUME_SHARE, GROWTH, DECAY = 1.1, 0.0004, 0.7
local PACED_MS, PACED_STARTS = 120000, 100
local prefix, report = ARGV[1], cjson.decode(ARGV[2])
local queue, size, error = report.queue, #report.calls, report.error
local settings = cjson.decode(redis.call('HGET', prefix .. 'arp:traffic:throttle', queue) or 'false')
if not settings then return KEEP end
local function isRefusal()
for _, name in ipairs(error.classes) do
if name == 'TooManyRequests' then return true end
for _, wanted in ipairs(settings.classes) do if name == wanted then return true end end
end
for _, wanted in ipairs(settings.statusCodes) do if error.status == wanted then return true end end
end
if error and not isRefusal() then return KEEP end
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
local beganMs = now - report.elapsedMs
local queueKey, keyQueues = prefix .. 'arp:traffic:throttled:' .. queue, prefix .. 'arp:lines:' .. queue .. '$'
local function read(key) return cjson.decode(redis.call('GET', key) or 'false') end
local function write(key, value, forMs)
redis.call('SET', key, cjson.encode(value), 'PX', string.format('%d', math.max(forMs, redis.call('PTTL', key))))
end
local function recordKeyOf(call) return queueKey .. '$call$' .. call end
local function keyOfCall()
if not string.find(redis.call('HGET', prefix .. 'arp:traffic', queue) or '', '^[%d ]*{"key":') then return false end
local worker, tag = string.match(redis.call('HGET', keyQueues .. 'taken', report.calls[1]) or '', '^%d+\n%d+\n([^\n]*\n[^\n]*)\n(.*)')
local permit = worker and redis.call('HGET', keyQueues .. 'places$' .. worker, tag)
return permit and cjson.decode(permit)[1] or ''
end
local key = keyOfCall()
local stateKey = key and queueKey .. '$key$' .. key or queueKey
local stored = read(stateKey)
if not (stored or error) then return KEEP end
allowBoundedWrites(stateKey)
local state = stored or {}
state.tasks = state.tasks or {}
local isPaced = state.nextMs and state.pacedUntilMs > now
local function recordSuccess()
for _, call in ipairs(report.calls) do redis.call('DEL', recordKeyOf(call)) end
local task = state.tasks[report.task]
if task and beganMs > task.acceptedMs then task.acceptedMs = beganMs end
if task and beganMs >= (task.failingMs or 0) then task.failingMs = nil end
if isPaced and state.starts == 1 and beganMs > state.pausedMs then
state.nextMs = math.min(state.nextMs, beganMs + state.intervalMs)
if key then redis.call('ZADD', keyQueues .. 'later', 'XX', '0', key) end
end
if isPaced and size >= state.size then state.size = math.min(state.fullSize, state.size + 1) end
redis.call('SET', stateKey, cjson.encode(state), 'KEEPTTL')
return KEEP
end
if not error then return recordSuccess() end
local function waitAfter(backoffs)
local backoffMs = BACKOFF_MS * 2 ^ math.min(backoffs, 30)
return math.ceil(math.min(settings.maxPauseMs, error.retryAfterMs and math.max(error.retryAfterMs, backoffMs / 10) or backoffMs))
end
local function measureRate()
local accepted = state.starts - state.refusals - 1
state.backoffs = state.starts <= 1 and state.backoffs + 1 or 0
if accepted <= 0 then return end
local spentMs = math.min(now - state.pausedMs, 2 * accepted * state.firstIntervalMs)
state.measuredCalls, state.measuredMs = state.measuredCalls * DECAY + accepted, state.measuredMs * DECAY + spentMs
end
local function beginPause()
if isPaced then
measureRate()
else
state.sinceMs, state.backoffs, state.measuredCalls, state.measuredMs, state.fullSize = now, 0, 0, 0, 1
end
local isMeasured = state.measuredCalls > 0
state.intervalMs = isMeasured and math.max(0.1, state.measuredMs / state.measuredCalls / RESUME_SHARE) or FIRST_INTERVAL_MS
state.firstIntervalMs, state.growth = state.intervalMs, isMeasured and GROWTH or FIRST_GROWTH
state.trialMs = math.min(MAX_TRIAL_MS, math.max(MIN_TRIAL_MS, 2 * report.elapsedMs))
state.pausedMs, state.resumeMs, state.starts, state.refusals, state.size = now, now, 0, 0, 1
end
local function pause(isAgain)
local isNew = not isPaced or state.starts > 0 and beganMs > state.pausedMs
if isNew then beginPause() else state.refusals = state.refusals + 1 end
if isNew or error.retryAfterMs then state.resumeMs = math.max(state.resumeMs, now + waitAfter(state.backoffs)) end
state.left, state.size = 0, math.max(state.size, isAgain and math.ceil(size / 2) or size)
state.fullSize, state.nextMs = math.max(state.fullSize, size), math.max(state.resumeMs, isNew and 0 or state.nextMs)
state.pacedUntilMs = state.resumeMs + math.max(PACED_MS, math.ceil(PACED_STARTS * state.intervalMs))
state.error = string.sub(error.classes[1], 1, 255) .. (error.status and ' (HTTP ' .. error.status .. ')' or '')
if key then
local summary = {error = state.error, sinceMs = (read(queueKey) or {}).sinceMs or now}
write(queueKey, summary, state.pacedUntilMs - now)
end
end
local task = state.tasks[report.task] or {acceptedMs = stored and 0 or now - 1, sharedMs = 0}
state.tasks[report.task] = task
local record
for _, call in ipairs(report.calls) do record = record or read(recordKeyOf(call)) end
task.failingMs = task.failingMs or now
local isBlamed = record and size == 1 and (task.acceptedMs > record.atMs or record.strikes > 0 and task.sharedMs < record.atMs)
local strikes = (record and record.strikes or 0) + (isBlamed and 1 or 0)
local delayMs = 0
if now - task.failingMs >= settings.giveUpAfterMs then
delayMs = KEEP
elseif isBlamed then
delayMs = math.min(settings.maxPauseMs, math.max(waitAfter(0), BACKOFF_MS * 2 ^ (strikes - 1)))
local followsAnother = state.loneCall ~= report.calls[1] and now - (state.loneMs or 0) < 2 * MIN_TRIAL_MS
if strikes == 1 and followsAnother then pause(false) elseif isPaced then state.refusals = state.refusals + 1 end
state.loneMs, state.loneCall = now, report.calls[1]
if strikes >= 5 then delayMs = KEEP end
else
task.sharedMs = now
pause(record)
if record and size == 1 then delayMs = state.resumeMs - now + 2 * state.trialMs end
end
if not report.mayReturn then delayMs = KEEP end
write(stateKey, state, math.max((state.pacedUntilMs or 0) - now, delayMs + PACED_MS))
for _, call in ipairs(report.calls) do
if delayMs == KEEP then redis.call('DEL', recordKeyOf(call))
else write(recordKeyOf(call), {atMs = now, strikes = strikes}, delayMs + settings.giveUpAfterMs) end
end
return delayMs
"""
REPORT_HEALTH_LUA = r"""
""" + _IO_REDIS_BOUNDED_WRITES_LUA + r"""local MIN_STREAK, PAUSE_MS = 3, 1000
local VERDICT_PAUSE_MS = 15000
local FIRST_PERIOD_MS, GROWTH, MAX_PERIOD_MS = 15000, 8, 8 * 3600000
local MAX_SILENCE_MS = 55000
local MIN_SILENCE_MS = 3000
local YIELD_MS = 4000
local RECENT_MS = 3600000
local RETENTION_MS = 86400000
local CORDON_MS = 10000
local SLOW_START_REPORTS = 10
local MAX_COMPARED = 200
local worker, report = cjson.decode(ARGV[1]), cjson.decode(ARGV[2])
local prefix, time = worker.prefix, redis.call('TIME')
local nowMs = time[1] * 1000 + math.floor(time[2] / 1000)
local poolKey = prefix .. 'arp:health:pool:' .. worker.pool
local expiryKey = prefix .. 'arp:health:expiry:' .. worker.pool
local function read(key)
local text = redis.call('GET', key)
return text and cjson.decode(text) or {}
end
local function write(key, value, ttlMs) redis.call('SET', key, cjson.encode(value), 'PX', ttlMs) end
local function cordonKey(pod) return prefix .. 'arp:rest:' .. pod end
local function ejectionKey(pod) return prefix .. 'arp:health:ejection:' .. pod end
local function outcomesKey(pod, task) return prefix .. 'arp:health:task:' .. pod .. ':' .. task end
local function thresholdKey(task, errorType)
return prefix .. 'arp:health:error:' .. worker.pool .. ':' .. task .. ':' .. errorType
end
local function callKey(call) return prefix .. 'arp:health:call:' .. worker.pool .. ':' .. call end
local ejection = read(ejectionKey(worker.pod))
local function save() write(ejectionKey(worker.pod), ejection, RETENTION_MS) end
local function isOut(each) return each.state == 'Ejected' or each.state == 'Restarting' end
local function isOpen(each) return isOut(each) or each.state == 'Probation' end
local function isConfirmed() return ejection.confirmedMs or ejection.hasRestarted or ejection.reason == 'FatalError' end
local function thresholdOf(task, errorType)
local threshold = read(thresholdKey(task, errorType))
if (threshold.untilMs or 0) < nowMs then threshold.streak = MIN_STREAK end
return threshold
end
local function recordRecovery(task, outcomes, beganMs, wasEjected)
local threshold, wanted = thresholdOf(task, outcomes.errorType), 2 * outcomes.streak + 2
if 2 * wanted > threshold.streak then threshold.untilMs = nowMs + RECENT_MS end
if wanted > threshold.streak then threshold.streak = wasEjected and wanted or threshold.streak + 1 end
local pausedUntilMs = outcomes.pausedStreak and ejection.pausedUntilMs
if pausedUntilMs and outcomes.failedMs < pausedUntilMs and beganMs >= pausedUntilMs then
threshold.streak = math.max(threshold.streak, 4 * outcomes.pausedStreak)
end
threshold.recoveredMs = nowMs
write(thresholdKey(task, outcomes.errorType), threshold, RETENTION_MS)
end
local function recordSuccess(task, ageMs)
local isEjectedTask = ejection.level and ejection.task == task
local isSuspected = isEjectedTask and isOpen(ejection)
if isSuspected and (isOut(ejection) or nowMs - ageMs < ejection.atMs) then return end
local outcomes = read(outcomesKey(worker.pod, task))
if outcomes.streak and not (isSuspected and isConfirmed()) then recordRecovery(task, outcomes, nowMs - ageMs, isSuspected) end
write(outcomesKey(worker.pod, task), {succeededMs = nowMs}, RECENT_MS)
if outcomes.pausedStreak then ejection.pausedUntilMs = nil end
if isEjectedTask then ejection.state, ejection.level, ejection.hasRestarted = 'Readmitted', nil, nil end
if isEjectedTask or outcomes.pausedStreak then save() end
end
local function recordSuccessElsewhere(pod, failedMs)
local other = read(ejectionKey(pod))
if pod == worker.pod or not isOpen(other) then return end
local recoveredMs = thresholdOf(other.task, other.errorType).recoveredMs or 0
if recoveredMs >= failedMs then return end
if (other.confirmedMs or 0) <= recoveredMs then other.confirmedMs = nowMs end
if failedMs > other.confirmedMs then other.isProven = true end
write(ejectionKey(pod), other, RETENTION_MS)
end
local function leaseKey(pod) return prefix .. 'arp:w:' .. pod .. '.' .. (redis.call('GET', prefix .. 'arp:i:' .. pod) or '') end
local function isBeingRemoved(pod)
local cordon = redis.call('GET', cordonKey(pod))
return cordon and cordon ~= 'ejected'
end
local function hasFreeSlot(pods)
for _, pod in ipairs(pods) do
local lease = read(leaseKey(pod))
if (lease.running or 0) + (lease.loadingSlots or 0) < (lease.room or lease.slots or 1) then return true end
end
return false
end
local function successIfBetter(pod, task, streak, isFatal)
local outcomes = read(outcomesKey(pod, task))
local failures, succeededMs = outcomes.streak or 0, outcomes.succeededMs or 0
local isBetter = failures < MIN_STREAK and 2 * MIN_STREAK * failures < streak
return isBetter and (isFatal or nowMs - succeededMs < RECENT_MS) and succeededMs
end
local function betterSiblings(task, errorType, streak, isFatal)
if not isFatal and streak < thresholdOf(task, errorType).streak then return nil end
local out, pods, latestMs = 1, {}, -1
for _, pod in ipairs(redis.call('ZRANGE', poolKey, -MAX_COMPARED, -1)) do
if pod ~= worker.pod and redis.call('EXISTS', leaseKey(pod)) == 1 and not isBeingRemoved(pod) then
if isOut(read(ejectionKey(pod))) then
out = out + 1
else
pods[#pods + 1], latestMs = pod, math.max(latestMs, successIfBetter(pod, task, streak, isFatal) or -1)
end
end
end
return latestMs >= 0 and out <= #pods and {pods = pods, succeededMs = latestMs} or nil
end
local function eject(failure, outcomes)
if not (isOpen(ejection) and ejection.task == failure.task) then
ejection.confirmedMs, ejection.isProven, ejection.failsOthers = nil, nil, nil
end
if not (isOpen(ejection) and ejection.sinceMs and nowMs < ejection.untilMs + 5000) then ejection.sinceMs = nowMs end
ejection.level, ejection.count = (ejection.level or 0) + 1, (ejection.count or 0) + 1
ejection.atMs, ejection.pausedUntilMs = nowMs, nil
ejection.untilMs = nowMs + math.min(FIRST_PERIOD_MS * GROWTH ^ (ejection.level - 1), MAX_PERIOD_MS)
ejection.task, ejection.errorType, ejection.error = failure.task, failure.errorType, failure.error
ejection.state = failure.isFatal and 'Restarting' or 'Ejected'
ejection.reason = failure.isFatal and 'FatalError' or 'RepeatedFailures'
ejection.incarnation, ejection.restarts, ejection.streak = worker.incarnation, ejection.restarts or 0, outcomes.streak
save()
for _, call in ipairs(outcomes.calls) do
redis.call('HSET', callKey(call.id), worker.pod, call.atMs)
redis.call('PEXPIRE', callKey(call.id), RETENTION_MS)
end
outcomes.calls = {}
end
local function pauseOrEject(failure, outcomes)
local mayRecover = outcomes.succeededMs or outcomes.streak == thresholdOf(failure.task, failure.errorType).streak
local wasEjected = ejection.level and ejection.task == failure.task
if mayRecover and not wasEjected and not outcomes.pausedStreak then
outcomes.pausedStreak, ejection.pausedUntilMs = outcomes.streak, nowMs + PAUSE_MS
save()
elseif outcomes.streak >= (outcomes.pausedStreak or 0) + MIN_STREAK then
eject(failure, outcomes)
end
end
local function pauseForVerdict(outcomes)
if outcomes.streak ~= 5 and outcomes.streak ~= 15 then return end
if outcomes.succeededMs or isOpen(ejection) then return end
ejection.pausedUntilMs = nowMs + VERDICT_PAUSE_MS
save()
end
local function recordFailure(failure)
local outcomes = read(outcomesKey(worker.pod, failure.task))
local before = outcomes.streak or (isOpen(ejection) and ejection.task == failure.task and ejection.streak) or 0
outcomes.streak, outcomes.errorType, outcomes.calls = before + 1, failure.errorType, outcomes.calls or {}
outcomes.failedMs = nowMs
table.insert(outcomes.calls, {id = failure.call, atMs = nowMs})
if #outcomes.calls > MIN_STREAK then table.remove(outcomes.calls, 1) end
if failure.isFatal then
if ejection.state ~= 'Restarting' then eject(failure, outcomes) end
elseif isOut(ejection) then
ejection.failsOthers = ejection.failsOthers or (failure.task ~= ejection.task and outcomes.streak >= MIN_STREAK)
save()
elseif nowMs >= math.max(outcomes.compareAtMs or 0, ejection.pausedUntilMs or 0) then
local siblings = betterSiblings(failure.task, failure.errorType, outcomes.streak)
if siblings and siblings.succeededMs > (ejection.overdueMs or 0) then
pauseOrEject(failure, outcomes)
elseif outcomes.streak > 2 * MIN_STREAK then
local pods = redis.call('ZCARD', poolKey)
outcomes.compareAtMs = nowMs + math.floor(pods * math.min(pods, MAX_COMPARED) / 10)
end
end
if worker.pausesForVerdict then pauseForVerdict(outcomes) end
write(outcomesKey(worker.pod, failure.task), outcomes, RECENT_MS)
end
local function recordRestart()
if not ejection.hasRestarted then ejection.untilMs = nowMs end
ejection.state, ejection.restarts, ejection.hasRestarted = 'Ejected', ejection.restarts + 1, true
ejection.confirmedMs, ejection.isProven = nil, nil
save()
end
local function shortestExpiryMs() return tonumber(redis.call('GET', expiryKey)) or math.huge end
local function recordExpiry(leftMs)
local shortestMs = shortestExpiryMs()
if leftMs < 2 * shortestMs then write(expiryKey, math.min(leftMs, shortestMs), RECENT_MS) end
end
local function endIfOverdue(siblings)
local isFree = hasFreeSlot(siblings.pods)
if isFree then
ejection.freeSlotMs = nowMs
save()
end
local silentSinceMs = math.max(siblings.succeededMs, ejection.sinceMs or ejection.atMs)
local expiringMs = math.max(silentSinceMs, ejection.freeSlotMs or 0) + math.max(MIN_SILENCE_MS, shortestExpiryMs() / 2)
if nowMs < math.min(silentSinceMs + MAX_SILENCE_MS, expiringMs) then return end
ejection.untilMs, ejection.sinceMs = nowMs, nil
if not isFree then ejection.overdueMs = siblings.succeededMs end
end
local function nextState(siblings)
local state, isFatal = ejection.state, ejection.reason == 'FatalError'
local mustRestart = ejection.isProven and not isFatal
if state == 'Restarting' and isFatal then return state end
if not mustRestart and (state == 'Probation' or nowMs >= ejection.untilMs) then return 'Probation' end
if not siblings then return isFatal and 'Probation' or 'Readmitted' end
return mustRestart and 'Restarting' or 'Ejected'
end
local function advance(siblings)
if siblings and ejection.state == 'Ejected' and not isConfirmed() then endIfOverdue(siblings) end
local state = nextState(siblings)
if state == ejection.state then return end
if state == 'Readmitted' then ejection.level = ejection.level - 1 end
ejection.state, ejection.incarnation, ejection.slowReports = state, worker.incarnation, SLOW_START_REPORTS
save()
end
local function verdictWhileEjected(siblings)
if isConfirmed() or ejection.failsOthers or isBeingRemoved(worker.pod) or hasFreeSlot(siblings.pods) then return 'Wait' end
if report.skipsNoMore then
ejection.yieldsUntilMs = nowMs + YIELD_MS
save()
end
local isMoving = siblings.succeededMs > ejection.atMs and nowMs < siblings.succeededMs + YIELD_MS
return (isMoving or nowMs < (ejection.yieldsUntilMs or 0)) and 'Wait' or 'Skip:' .. ejection.task
end
local function verdictOfEjection()
local isCompared = isOut(ejection) or ejection.isProven
local siblings = isCompared and betterSiblings(ejection.task, ejection.errorType, ejection.streak, ejection.reason == 'FatalError')
advance(siblings)
if ejection.state == 'Restarting' then return 'Restart' end
if ejection.state == 'Ejected' then return verdictWhileEjected(siblings) end
if ejection.state ~= 'Probation' or ejection.slowReports == 0 then return 'Serve' end
if report.isBusy or next(report.succeeded) then
ejection.slowReports = ejection.slowReports - 1
save()
end
return 'SlowStart'
end
allowBoundedWrites(poolKey)
if report.isStopping then
redis.call('ZREM', poolKey, worker.pod)
return 'Serve'
end
if redis.call('ZADD', poolKey, nowMs, worker.pod) == 1 then redis.call('ZREMRANGEBYSCORE', poolKey, 0, nowMs - RECENT_MS) end
redis.call('PEXPIRE', poolKey, RECENT_MS)
if ejection.state == 'Restarting' and ejection.incarnation ~= worker.incarnation then recordRestart() end
for task, ageMs in pairs(report.succeeded) do recordSuccess(task, ageMs) end
for _, call in ipairs(report.retried) do
local failed = redis.call('HGETALL', callKey(call))
for at = 1, #failed, 2 do recordSuccessElsewhere(failed[at], tonumber(failed[at + 1])) end
end
if type(report.expiresInMs) == 'number' then recordExpiry(report.expiresInMs) end
if report.failure then recordFailure(report.failure) end
local verdict = 'Serve'
if isOpen(ejection) then
verdict = verdictOfEjection()
local cordon = cordonKey(worker.pod)
if not isBeingRemoved(worker.pod) then redis.call('DEL', cordon) end
if verdict == 'Wait' or verdict == 'Restart' then redis.call('SET', cordon, 'ejected', 'PX', CORDON_MS, 'NX') end
end
local sincePauseMs = nowMs - (ejection.pausedUntilMs or 0)
if isOut(ejection) or sincePauseMs >= SLOW_START_REPORTS * 1000 then return verdict end
return sincePauseMs < 0 and 'Pause' or 'SlowStart'
"""
WRITE_EVENTS_LUA = r"""
""" + _IO_REDIS_RESERVE_LUA + r"""local eventList, bytesKey, batch = KEYS[1], KEYS[2], ARGV[1]
if #KEYS > 2 and isRedisFull(eventList) and useReserve(eventList) then batch = '' end
for at = 3, #KEYS do
local event, beganAtMs, ttlMs = ARGV[at * 3 - 7], tonumber(ARGV[at * 3 - 6]), ARGV[at * 3 - 5]
local before = redis.call('GET', KEYS[at]) or ''
if (tonumber(string.match(before, '"beganAtMs":(%d+)')) or 0) <= beganAtMs then
redis.call('SET', KEYS[at], event, 'PX', ttlMs)
if event ~= before then redis.call('PUBLISH', KEYS[at], event) end
end
end
if batch == '' then return end
if redis.call('LPUSH', eventList, batch) == 1 then redis.call('DEL', bytesKey) end
local bytes = redis.call('INCRBY', bytesKey, #batch)
while bytes > 4194304 do
local oldest = redis.call('RPOP', eventList)
if not oldest then break end
bytes = redis.call('DECRBY', bytesKey, #oldest)
end
redis.call('EXPIRE', eventList, 86400)
redis.call('EXPIRE', bytesKey, 86400)
"""
SCHEDULE_LUA = r"""
do
local queues, off = ARGV[1] .. 'arp:eta:queues', ARGV[1] .. 'arp:eta:off'
if ARGV[2] == 'release' and redis.call('EXISTS', queues) == 0 then return {-1, '', {}} end
if ARGV[2] == 'count' and redis.call('EXISTS', queues, off, ARGV[1] .. 'arp:eta:' .. 'held') == 0 then return {-1, {}, {}, {}} end
end
""" + _IO_REDIS_BOUNDED_WRITES_LUA + _IO_BROKERS_REVOKES_MARK_REVOKED_LUA + _IO_BROKERS_REVOKES_REVOKE_PARKED_LUA + _IO_BROKERS_REVOKES_DISCARDS_LUA + r"""local prefix = ARGV[1]
""" + _IO_BROKERS_REDIS_SCHEDULE_FUNCTIONS_LUA + _IO_BROKERS_REDIS_DUE_POSITION_LUA + _IO_BROKERS_THROTTLING_PACE_LUA + _IO_BROKERS_RABBITMQ_HELD_ETAS_LUA + r"""local BATCH_BYTES = 2 * 1024 * 1024
local REFUSED_RETRY_MS = 1000
local REQUEST_LOCK_MS = 1000
local operations = {}
local function queuesWithHeld() return redis.call('ZRANGEBYSCORE', heldEtas.queuesKey, now, '+inf') end
local function removeOldRevokes() redis.call('ZREMRANGEBYSCORE', revoked, '-inf', roundedUp(now - 604800000)) end
local function markIfRevoked(queue, text, cutoffMs)
local id = hasRevokedHeader({prefix = prefix, nowMs = now, cutoffMs = cutoffMs or 0}, text, queue) and taskIdIn(text)
if id then markRevoked(prefix, id, time, queue) end
end
local function limitRevokes()
local MAX_REVOKED = 50000
redis.call('ZREMRANGEBYRANK', revoked, 0, -MAX_REVOKED - 1)
redis.call('PEXPIRE', revoked, 604800000)
end
function operations.store()
local inFlight, index, verdicts = ARGV[3], ARGV[4], {}
local revokes = {prefix = prefix, nowMs = now, hasRevokes = true, hasMarks = true}
for i = 5, #ARGV, 8 do
local queue, list, id, copy, tag, isOnlyHere, delayMs, text = unpack(ARGV, i, i + 7)
local verdict = isRevokedMessage(revokes, text, queue, id) and 'Revoked' or isOff(queue) and 'Off' or 'Stored'
local mayHold = list == '' and verdict ~= 'Revoked' and not isKeyed(queue)
if mayHold and (verdict == 'Off' or not heldEtas.isTrusted(queue)) then
if isOnlyHere == '1' then verdict, delayMs = 'Stored', 0 else verdict = 'Hold' end
end
verdicts[#verdicts + 1] = verdict
if verdict == 'Revoked' then recordDiscard(revokes, text, queue) end
if verdict == 'Stored' or verdict == 'Hold' then
local wasHeld = tag ~= '' and redis.call('HEXISTS', inFlight, tag) == 1
if wasHeld then allowBoundedWrites(queues) end
if verdict == 'Hold' then
heldEtas.note(queue, id, now, tonumber(delayMs))
elseif wasHeld or list == '' then
put(queue, list, cjson.encode(id) .. '\n' .. cjson.encode(copy), delayMs, text)
if list == '' then heldEtas.removeNotes(queue, id) end
end
if wasHeld then
redis.call('HDEL', inFlight, tag)
redis.call('ZREM', index, tag)
refundStart(queue)
local pace = openPace(prefix .. 'arp:traffic:throttled:' .. queue, now)
if pace then pace.refund() end
end
end
end
return verdicts
end
function operations.noteHeld() heldEtas.note(ARGV[3], ARGV[4], now, tonumber(ARGV[5]), ARGV[6] == '1') end
function operations.release()
local LEASE_TIMEOUT_MS = 30000
local wanted = #ARGV > 2 and {unpack(ARGV, 3)} or redis.call('ZRANGEBYSCORE', queues, '-inf', now, 'LIMIT', 0, 20)
local remaining, bytes, receipt, leases, first = 200, 0, roundedUp(now + LEASE_TIMEOUT_MS), {}, math.huge
local function move(queue, from, upTo)
local _, due, leased = keysOf(queue)
local hasRevokes, closers = redis.call('EXISTS', revoked) == 1, {}
local pace = openPace(prefix .. 'arp:traffic:throttled:' .. queue, now)
local keepsOrder = isKeyed(queue) or pace and pace.awaitsTrial
for _, entryId in ipairs(redis.call('ZRANGEBYSCORE', from, '-inf', upTo, 'LIMIT', 0, remaining)) do
if bytes > BATCH_BYTES then break end
local text, name, list, cutoffMs = read(queue, entryId)
if text and hasRevokes then markIfRevoked(queue, text, cutoffMs) end
remaining, bytes = remaining - 1, bytes + #(text or '')
if list == '' then
redis.call('ZADD', leased, receipt, entryId)
redis.call('ZREM', due, entryId)
leases[#leases + 1] = {queue, entryId, text, from == leased and 1 or 0}
elseif list and type(redis.pcall('LLEN', list)) ~= 'number' then
redis.call('ZADD', leased, roundedUp(now + REFUSED_RETRY_MS), entryId)
redis.call('ZREM', due, entryId)
else
if list and not keepsOrder then closers[list] = closers[list] or openDuePosition(list, base .. 'last:' .. list) end
if list then redis.call('LPUSH', list, text) end
remove(queue, entryId, name)
end
end
for _, close in pairs(closers) do close() end
end
for _, queue in ipairs(wanted) do
local function firstAt() return tonumber(redis.call('ZSCORE', queues, queue)) or math.huge end
local at = firstAt()
if at <= now then
local _, due, leased = keysOf(queue)
allowBoundedWrites(queues)
move(queue, leased, now)
move(queue, due, isOff(queue) and '+inf' or now)
updateFirstDue(queue)
wakeWorker(prefix .. 'arp:bell:' .. queue)
at = firstAt()
end
first = math.min(first, at)
end
return {inMs(#ARGV > 2 and first or firstOf(queues)), receipt, leases}
end
function operations.confirm()
allowBoundedWrites(queues)
for i = 4, #ARGV, 3 do
local queue, entryId, isSent = unpack(ARGV, i, i + 2)
local _, due, leased = keysOf(queue)
if tonumber(redis.call('ZSCORE', leased, entryId)) == tonumber(ARGV[3]) then
if isSent == '1' then
drop(queue, entryId)
else
redis.call('ZADD', due, roundedUp(now + REFUSED_RETRY_MS), entryId)
redis.call('ZREM', leased, entryId)
end
updateFirstDue(queue)
end
end
end
function operations.revoke()
removeOldRevokes()
local request = base .. 'revoking:' .. redis.sha1hex(table.concat(ARGV, '\n', 3))
if #ARGV > 12 and not redis.call('SET', request, '', 'NX', 'PX', REQUEST_LOCK_MS) then return end
for _, queue in ipairs(#ARGV > 2 and queuesWithHeld() or {}) do heldEtas.removeNotes(queue, unpack(ARGV, 3)) end
for i = 3, #ARGV do
redis.call('ZADD', revoked, roundedUp(now), ARGV[i])
for _, name in ipairs(named(cjson.encode(ARGV[i]))) do
local entryId, queue = parseName(name)
markRevoked(prefix, ARGV[i], time, queue)
redis.call('ZADD', (select(2, keysOf(queue))), 'XX', 0, entryId)
updateFirstDue(queue)
end
end
limitRevokes()
revokeParked(prefix, {unpack(ARGV, 3)}, time)
end
function operations.revokeStamps()
removeOldRevokes()
local stamps = cjson.decode(ARGV[3])
for name, values in pairs(type(stamps) == 'table' and stamps or {}) do
if type(name) == 'number' then name, values = string.match(tostring(values), '^([^=]*)=([^=]*)') end
for _, member in ipairs(stampMembers(name, values)) do redis.call('ZADD', revoked, roundedUp(now), member) end
end
limitRevokes()
end
function operations.storeTermination()
local key, TTL_MS, MAX_REQUESTS = base .. 'terminations', 60000, 10000
redis.call('ZREMRANGEBYSCORE', key, '-inf', roundedUp(now - TTL_MS))
redis.call('ZADD', key, roundedUp(now), ARGV[3])
redis.call('ZREMRANGEBYRANK', key, 0, -MAX_REQUESTS - 1)
redis.call('PEXPIRE', key, TTL_MS)
end
function operations.terminations()
return {now, redis.call('ZRANGEBYSCORE', base .. 'terminations', ARGV[3], '+inf', 'WITHSCORES')}
end
function operations.find()
local found = {}
for i = 3, redis.call('EXISTS', names) == 1 and #ARGV or 0 do
if named(cjson.encode(ARGV[i]))[1] then found[#found + 1] = ARGV[i] end
end
for _, queue in ipairs(queuesWithHeld()) do
for at, lapsesAt in ipairs(redis.call('ZMSCORE', heldEtas.keyOf(queue), unpack(ARGV, 3))) do
if (tonumber(lapsesAt) or 0) > now then found[#found + 1] = ARGV[at + 2] end
end
end
return found
end
function operations.withdraw()
local found = {}
for i = 3, redis.call('EXISTS', names) == 1 and #ARGV or 0 do
for _, name in ipairs(named(cjson.encode(ARGV[i]))) do
local entryId, queue = parseName(name)
if redis.call('ZSCORE', (select(2, keysOf(queue))), entryId) then
remove(queue, entryId, name)
updateFirstDue(queue)
found[#found + 1] = ARGV[i]
end
end
end
return found
end
function operations.drop()
local queue, dropped, bytes = ARGV[3], 0, 0
local entries, due, leased = keysOf(queue)
local from = redis.call('EXISTS', due) == 1 and due or leased
for _, entryId in ipairs(redis.call('ZRANGE', from, 0, 200 - 1)) do
if bytes > BATCH_BYTES then break end
bytes = bytes + redis.call('HSTRLEN', entries, entryId)
dropped = dropped + drop(queue, entryId)
end
updateFirstDue(queue)
return dropped
end
function operations.turn()
allowBoundedWrites(off)
redis.call(ARGV[4] == '1' and 'SREM' or 'SADD', off, ARGV[3])
redis.call('EXPIRE', off, 7776000)
updateFirstDue(ARGV[3])
end
function operations.trust()
allowBoundedWrites(heldEtas.trustedKey)
for i = 3, #ARGV, 2 do redis.call(ARGV[i + 1] == '1' and 'SADD' or 'SREM', heldEtas.trustedKey, ARGV[i]) end
redis.call('EXPIRE', heldEtas.trustedKey, 7776000)
end
function operations.count()
local counts, disabled = {}, {}
for i = 3, #ARGV do
local count = redis.call('HLEN', (keysOf(ARGV[i])))
if count > 0 then counts[#counts + 1] = {ARGV[i], count} end
if isOff(ARGV[i]) then disabled[#disabled + 1] = ARGV[i] end
end
local held = {}
local function countNotes(key) return redis.call('ZCOUNT', key, now, '+inf') end
for at, queue in ipairs(queuesWithHeld()) do
held[at] = {queue, countNotes(heldEtas.keyOf(queue)), countNotes(heldEtas.republishedKeyOf(queue))}
end
return {inMs(firstOf(queues)), counts, disabled, held}
end
function operations.read()
local queue, found, bytes = ARGV[3], {}, 0
local last = ARGV[4] + math.min(ARGV[5], 200) - 1
for _, entryId in ipairs(redis.call('ZRANGE', (select(2, keysOf(queue))), ARGV[4], last)) do
if bytes > BATCH_BYTES then break end
local text = read(queue, entryId) or ''
found[#found + 1], bytes = {entryId, text}, bytes + #text
end
return found
end
function operations.expiring()
local MAX_MESSAGES, MAX_BYTES = 100, 256 * 1024
local queue, dueAtMs, afterMs, bytes = ARGV[3], {}, {}, 0
local _, due = keysOf(queue)
local found = redis.call('ZRANGEBYSCORE', due, now, now + ARGV[4], 'WITHSCORES', 'LIMIT', 0, MAX_MESSAGES)
for i = 1, #found, 2 do
if bytes > MAX_BYTES then break end
local text = read(queue, found[i]) or ''
local function timeOf(name) return isoTimeMs(findValue(text, name, '^%s*"([^"]*)"') or '') end
local atMs, expiresMs = tonumber(found[i + 1]), timeOf('"expires":')
local leftMs = expiresMs and expiresMs - (timeOf('"eta":') or atMs) or 0
if leftMs > 0 then dueAtMs[#dueAtMs + 1], afterMs[#afterMs + 1] = atMs, leftMs end
bytes = bytes + #text
end
return {now, dueAtMs, afterMs}
end
function operations.inspect()
local MAX_INSPECTED = 1000
local texts, bytes = {}, 0
for i = 4, #ARGV do
local reporter = base .. 'speaker:' .. ARGV[i]
local entryIds = redis.call('ZRANGE', (select(2, keysOf(ARGV[i]))), 0, MAX_INSPECTED - 1)
if entryIds[1] and (redis.call('GET', reporter) or ARGV[3]) == ARGV[3] then
redis.call('SET', reporter, ARGV[3], 'PX', REQUEST_LOCK_MS)
for _, entryId in ipairs(entryIds) do
if #texts == MAX_INSPECTED or bytes > BATCH_BYTES then return texts end
texts[#texts + 1] = read(ARGV[i], entryId) or ''
bytes = bytes + #texts[#texts]
end
end
end
return texts
end
return operations[ARGV[2]]()
"""
BROADCASTS_LUA = r"""
""" + _IO_REDIS_BOUNDED_WRITES_LUA + r"""local OVERHEAD_BYTES = 300
local PAGE_SIZE = 200
local base, operations = ARGV[1], {}
local order, texts, lengths = base .. 'order', base .. 'texts', base .. 'lengths'
local usage, totals = base .. 'usage', base .. 'totals'
local function digits(number) return string.format('%.0f', number) end
local function account(length, sign)
local bytes = sign * (length + OVERHEAD_BYTES)
if tonumber(redis.call('ZINCRBY', usage, bytes, length)) <= 0 then redis.call('ZREM', usage, length) end
redis.call('HINCRBY', totals, 'bytes', bytes)
end
local function remove(at, id)
local length = tonumber(redis.call('ZSCORE', lengths, at .. ' ' .. id))
if not length then return end
redis.call('ZREM', lengths, at .. ' ' .. id)
redis.call('ZREM', order, id)
redis.call('HDEL', texts, id)
account(length, -1)
end
local function dropOne()
local length = redis.call('ZRANGE', usage, -1, -1)[1]
local oldest = length and redis.call('ZRANGEBYSCORE', lengths, length, length, 'LIMIT', 0, 1)[1]
if oldest then return remove(string.match(oldest, '^(%d+) (.*)')) end
redis.call('DEL', order, texts, lengths, usage, totals)
end
function operations.add()
local text, time = ARGV[3], redis.call('TIME')
local id = redis.sha1hex(ARGV[4] == '' and text or ARGV[4])
local newest = tonumber(redis.call('ZRANGE', order, -1, -1, 'WITHSCORES')[2]) or 0
local at = digits(math.max(newest + 1, time[1] * 1e6 + time[2]))
remove(digits(tonumber(redis.call('ZSCORE', order, id)) or 0), id)
redis.call('ZADD', order, at, id)
redis.call('HSET', texts, id, text)
redis.call('ZADD', lengths, #text, at .. ' ' .. id)
account(#text, 1)
if ARGV[5] == '1' then redis.call('HSET', totals, 'latestAt', at) end
while (tonumber(redis.call('HGET', totals, 'bytes')) or 0) > 8388608 do
dropOne()
redis.call('HSET', totals, 'droppedAt', at)
end
for _, key in ipairs({order, texts, lengths, usage, totals}) do redis.call('EXPIRE', key, 7776000) end
end
function operations.read()
local found, page = redis.call('ZRANGEBYSCORE', order, '(' .. ARGV[3], '+inf', 'WITHSCORES', 'LIMIT', 0, PAGE_SIZE), {}
for i = 1, #found, 2 do
page[#page + 1] = {digits(tonumber(found[i + 1])), found[i], redis.call('HGET', texts, found[i]) or ''}
end
return page
end
function operations.remove()
for i = 3, #ARGV, 2 do remove(ARGV[i], ARGV[i + 1]) end
end
if ARGV[2] ~= 'read' then allowBoundedWrites(order) end
return operations[ARGV[2]]()
"""
POOL_COMMANDS_LUA = r"""
""" + _IO_REDIS_BOUNDED_WRITES_LUA + r"""local key, operations = ARGV[1] .. 'pool:' .. ARGV[2], {}
local function get(field) return redis.call('HGET', key, field) or '' end
local function now()
local time = redis.call('TIME')
return string.format('%.0f', time[1] * 1e6 + time[2])
end
local function readCommands()
local all, commands, count = redis.call('HGETALL', key), {}, 0
for i = 1, #all, 2 do
if string.find(all[i], ' ', 1, true) then commands[all[i]], count = cjson.decode(all[i + 1]), count + 1 end
end
return commands, count
end
local function fieldOf(method, target) return (string.match(method, 'consumer') or method) .. ' ' .. target end
function operations.revise()
redis.call('HSET', key, 'revision', ARGV[4])
redis.call(ARGV[5] == '1' and 'HSET' or 'HSETNX', key, 'since', now())
for field in pairs(ARGV[5] == '1' and readCommands() or {}) do redis.call('HDEL', key, field) end
for i = 6, #ARGV, 3 do
redis.call('HSETNX', key, fieldOf(ARGV[i], ARGV[i + 1]), cjson.encode({'0', 'Status', unpack(ARGV, i, i + 2)}))
end
end
function operations.add()
local at, field, commands, count = ARGV[4], fieldOf(ARGV[6], ARGV[7]), readCommands()
local earlier = commands[field]
if #ARGV[8] > 1024 or not earlier and count >= 200 then return end
if ARGV[5] == 'Operator' and get('ignoresJson') == '1' then return end
local after = math.max(tonumber(get('since')) or math.huge, earlier and tonumber(earlier[1]) or 0)
if at ~= '' and tonumber(at) <= after then return end
redis.call('HSET', key, field, cjson.encode({at == '' and now() or at, unpack(ARGV, 5, 8)}))
end
function operations.report()
redis.call('HSET', key, 'ignoresJson', ARGV[4])
if ARGV[5] ~= '' then redis.call('HSET', key, 'readUntil', ARGV[5]) end
for field, command in pairs(ARGV[4] == '1' and readCommands() or {}) do
if command[2] == 'Operator' then redis.call('HDEL', key, field) end
end
end
function operations.delete() redis.call('DEL', key) end
if ARGV[3] ~= 'read' then
allowBoundedWrites(key)
operations[ARGV[3]]()
end
redis.call('EXPIRE', key, 7776000)
local state, listed = redis.call('HMGET', key, 'revision', 'since', 'ignoresJson', 'readUntil'), {}
local latestAt = redis.call('HGET', ARGV[1] .. 'totals', 'latestAt') or '0'
local isUnread = tonumber(latestAt) > math.max(tonumber(state[2]) or 0, tonumber(state[4]) or 0)
for _, command in pairs((readCommands())) do listed[#listed + 1] = {unpack(command, 3)} end
return {state[1] or '', state[2] or '', state[3] or '', isUnread and latestAt or '', listed}
"""
RECORD_ON_RABBIT_LUA = r"""
""" + _IO_BROKERS_QUEUE_RULES_LUA + _IO_BROKERS_RABBITMQ_IN_FLIGHT_CALLS_LUA + r"""local BATCHING_SECONDS = 86400
local MAX_WITHDRAWN = 500
local rules, marked, revoked = prefix .. 'arp:traffic', prefix .. 'arp:marked', prefix .. 'arp:eta:revoked'
local isFull = isRedisFull(inFlight)
if isFull then allowBoundedWrites(inFlight) end
for at, message in ipairs(request.messages) do
redis.call('HSET', inFlight, message.tag, ARGV[at + 2])
redis.call('ZADD', index, now(), message.tag)
recordHeld(message)
recordStarts(rules, message.queue, serverTime(), inFlight, {message.tag})
end
for queue, count in pairs(request.taken) do countTaken(rules, queue, count) end
local queues, withdrawn = {}, {}
local isCordoned = redis.call('EXISTS', prefix .. 'arp:rest:' .. worker.pod) == 1
if not (isCordoned or isFull) and redis.call('ZCARD', marked) + redis.call('ZCARD', revoked) <= MAX_WITHDRAWN then
withdrawn = redis.call('ZRANGE', marked, 0, -1)
for _, member in ipairs(redis.call('ZRANGE', revoked, 0, -1)) do withdrawn[#withdrawn + 1] = member end
for _, queue in ipairs(request.queues) do
local rule = redis.call('HGET', rules, queue)
if not rule or string.find(rule, '^0 0 0') and not hasThrottle(rule) then queues[#queues + 1] = queue end
end
end
if #queues > 0 then redis.call('SET', prefix .. 'arp:batching:' .. request.incarnation, '1', 'EX', BATCHING_SECONDS) end
return cjson.encode({queues = queues, withdrawn = withdrawn, lastCopy = redis.call('GET', prefix .. 'arp:last-copy') or ''})
"""
STORE_IF_FREE_LUA = r"""
local existing = redis.call('GET', KEYS[1])
if existing and not (ARGV[3] and redis.sha1hex(existing) == ARGV[3]) then return existing end
for _, key in ipairs(KEYS) do
if ARGV[2] == '0' then redis.call('SET', key, ARGV[1]) else redis.call('SETEX', key, ARGV[2], ARGV[1]) end
end
redis.call('PUBLISH', KEYS[1], ARGV[1])
"""
STORE_IF_UNCHANGED_LUA = r"""
for at, key in ipairs(KEYS) do
local text = ARGV[at * 2 + 1]
if redis.sha1hex(redis.call('GET', key) or '') == ARGV[at * 2] then
if ARGV[1] == '0' then redis.call('SET', key, text) else redis.call('SETEX', key, ARGV[1], text) end
redis.call('PUBLISH', key, text)
end
end
"""
