"""Made by npm run generate from scripts/generated/launcher-values.ts; do not edit."""

from .lua_files import LuaFiles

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
_lua = LuaFiles({
    "BATCHING_KEY": "arp:batching:",
    "CANVAS_RECORD_KEY": "arp:canvas:",
    "DISCARDED_KEY": "arp:discarded:",
    "EARLY_TAGS_KEY": "arp:early:",
    "EJECTION_KEY": "arp:health:ejection:",
    "ENDED_RUN_KEY": "arp:e:",
    "KEY_QUEUES_KEY": "arp:lines:",
    "KEYED_QUEUES_KEY": "arp:lined",
    "LAST_COPY_KEY": "arp:last-copy",
    "MARKED_KEY": "arp:marked",
    "PARKED_KEY": "arp:parked:",
    "PARKED_QUEUES_KEY": "arp:parked-queues",
    "QUEUE_DECLARATIONS_KEY": "arp:wishes",
    "REVOKE_CUTOFFS_KEY": "arp:revoke-cutoffs",
    "REVOKE_MARKS_KEY": "arp:revoke-marks:",
    "REVOKED_KEY": "arp:eta:revoked",
    "RULES_KEY": "arp:traffic",
    "RUN_REGISTRY_KEY": "arp:runs:",
    "CLOCK_OFFSET_KEY": "arp:clock",
    "CLOCK_OFFSET_TTL_MS": "60000",
    "ETA_HOLD_MS": "240000",
    "SCHEDULE_KEY": "arp:eta:",
    "SCHEDULE_OFF_KEY": "arp:eta:off",
    "SCHEDULE_QUEUES_KEY": "arp:eta:queues",
    "THROTTLE_SETTINGS_KEY": "arp:traffic:throttle",
    "THROTTLED_KEY": "arp:traffic:throttled:",
    "WAKE_LIST_KEY": "arp:bell:",
    "WATCHERS_KEY": "arp:watchers:",
    "LIST_IN_USE_KEY": "arp:used:",
    "BATCH_HEADER": "arpeggio_batch",
    "CONTEXT_HEADERS": "baggage __django_structlog__",
    "DEATHS_HEADER": "arpeggio_deaths",
    "EJECTION_CORDON": "ejected",
    "EMPTY_EMBED_ENDINGS": "['YWxsYmFja3MiOm51bGwsImVycmJhY2tzIjpudWxsLCJjaGFpbiI6bnVsbCwiY2hvcmQiOm51bGx9XQ=='] = 'allbacks\":0}]', ['Y2FsbGJhY2tzIjpudWxsLCJlcnJiYWNrcyI6bnVsbCwiY2hhaW4iOm51bGwsImNob3JkIjpudWxsfV0='] = 'callbacks\":0}]', ['ImNhbGxiYWNrcyI6bnVsbCwiZXJyYmFja3MiOm51bGwsImNoYWluIjpudWxsLCJjaG9yZCI6bnVsbH1d'] = '\"callbacks\":0}]', ['cyI6IG51bGwsICJlcnJiYWNrcyI6IG51bGwsICJjaGFpbiI6IG51bGwsICJjaG9yZCI6IG51bGx9XQ=='] = 's\":0}]', ['a3MiOiBudWxsLCAiZXJyYmFja3MiOiBudWxsLCAiY2hhaW4iOiBudWxsLCAiY2hvcmQiOiBudWxsfV0='] = 'ks\":0}]', ['Y2tzIjogbnVsbCwgImVycmJhY2tzIjogbnVsbCwgImNoYWluIjogbnVsbCwgImNob3JkIjogbnVsbH1d'] = 'cks\":0}]'",
    "FULL_REDIS_PATTERN": "OOM command not allowed|command not allowed when used memory|command not allowed under OOM prevention|DB capacity quota exceeded|Out of memory",
    "IGNORED_HEADERS": "arpeggio_* x_arpeggio_* x_death x_first_death_* x_last_death_* x_delivery_count x_acquired_count x_delay traceparent tracestate b3 x_b3_* sentry_* x_datadog_* uber_trace_id ot_tracer_* x_amzn_trace_id x_cloud_trace_context newrelic x_newrelic_* elasticapm elastic_apm_traceparent x_instana_* x_dynatrace sw8* request_id x_request_id correlation_id x_correlation_id celery_parent_id baggage.sentry_* baggage.llmobs.* baggage.session.id baggage.request_id baggage.correlation_id __django_structlog__.request_id __django_structlog__.correlation_id __django_structlog__.ip __django_structlog__.task_id __django_structlog__.parent_task_id __django_structlog__.command_id __django_structlog__.parent_command_id",
    "KEY_HEADER": "arpeggio_key",
    "MARK_KEY": "arpeggio.dev/mark",
    "MERGED_HEADER": "arpeggio_merged",
    "NESTING_HEADERS": "stamps headers",
    "PROTOCOL_HEADERS": "lang task id shadow eta expires group group_index retries timelimit root_id parent_id argsrepr kwargsrepr origin ignore_result replaced_task_nesting stamped_headers compression redelivered periodic_task_name meth chord chain callbacks errbacks reply_to delivery_info hostname time_limit soft_time_limit",
    "REFERENCE_ARGUMENTS_HEADER": "arpeggio_given_values",
    "REPLACED_CALLS_HEADER": "arpeggio_replaced_calls",
    "STEP_ID_HEADER": "arpeggio_step_id",
    "TOO_MANY_REQUESTS_CLASS": "TooManyRequests",
    "UNIQUE_HEADER": "arpeggio_unique",
    "UNSTARTED_HEADER": "arpeggio_unbegun",
    "YIELDED_HEADER": "arpeggio_yielded",
    "CANCELLED_LEASE_MS": "30000",
    "CATCH_UP_MS": "100",
    "EMPTY_KEYED_POLL_MS": "1000",
    "LOG_AGE_MS": "604800000",
    "MARKED_SECONDS": "604800",
    "MAX_REVOKE_AGE_MS": "604800000",
    "ORPHANED_SECONDS": "7776000",
    "PRIMARY_POLL_MS": "1000",
    "RECORD_SECONDS": "604800",
    "REPLACEMENT_LEASE_MS": "3600000",
    "REVOKED_MS": "10800000",
    "WAKE_LIST_TTL_SECONDS": "86400",
    "ADMISSION_SHARE": "0.5",
    "FAILURES_FOR_VERDICT": "5",
    "FAILURES_IN_DOUBT": "15",
    "LOG_NAMESPACE_BYTES": "16777216",
    "MARK_LENGTH": "12",
    "MAX_DEAD_LETTERS": "10000",
    "MAX_EVENT_LIST_BYTES": "4194304",
    "MAX_BROADCAST_BYTES": "8388608",
    "MAX_CLASS_CHARACTERS": "255",
    "MAX_COMMAND_BYTES": "1024",
    "MAX_LONE_REFUSALS": "5",
    "MAX_POOL_COMMANDS": "200",
    "MAX_TASK_CHARACTERS": "200",
    "MAX_WAKE_LIST_LENGTH": "64",
    "MESSAGE_BATCH_SIZE": "200",
})
TAKE_FROM_RABBIT_LUA = _lua.script("io/brokers/rabbitmq/in-flight/claim.lua")
FINISH_ON_RABBIT_LUA = _lua.script("io/brokers/rabbitmq/in-flight/finish.lua")
KEEP_ON_RABBIT_LUA = _lua.script("io/brokers/rabbitmq/in-flight/restore-record.lua")
PARK_FROM_RABBIT_LUA = _lua.script("io/brokers/rabbitmq/in-flight/park.lua")
TAKE_FROM_REDIS_LUA = _lua.script("io/brokers/redis/in-flight/claim.lua")
LIST_TAGS_LUA = _lua.script("io/brokers/redis/in-flight/list-tags.lua")
REQUEUE_LUA = _lua.script("io/brokers/redis/in-flight/requeue.lua")
END_UNIQUE_LUA = _lua.script("io/brokers/keyed-queues/end-unique.lua")
POLL_PRIMARY_LUA = _lua.script("io/brokers/keyed-queues/poll-primary.lua")
REVOKE_UNIQUE_LUA = _lua.script("io/brokers/keyed-queues/revoke-unique.lua")
COUNT_JOINED_LUA = _lua.script("io/values/redis/count-joined.lua")
WRITE_LOGS_LUA = _lua.script("io/logs/write-logs.lua")
CLAIM_STEPS_LUA = _lua.script("io/worker-driven-runs/redis/claim.lua")
END_STEPS_LUA = _lua.script("io/worker-driven-runs/redis/end-steps.lua")
HAS_STEP_ENDED_LUA = _lua.script("io/worker-driven-runs/redis/has-ended.lua")
RUN_COMMANDS_LUA = _lua.script("io/redis/run-commands.lua")
READ_CLUSTER_TIME_LUA = _lua.script("io/redis/read-cluster-time.lua")
FAILED_CALLS_LUA = _lua.script("io/brokers/failing-releases/failed-calls.lua")
REPORT_CALL_LUA = _lua.script("io/brokers/throttling/report-call.lua")
REPORT_HEALTH_LUA = _lua.script("io/brokers/ejection/report-health.lua")
WRITE_EVENTS_LUA = _lua.script("io/attempts/write-events.lua")
SCHEDULE_LUA = _lua.script("io/brokers/redis/schedule.lua")
BROADCASTS_LUA = _lua.script("io/brokers/remote-control/broadcasts.lua")
POOL_COMMANDS_LUA = _lua.script("io/brokers/remote-control/pool-commands.lua")
RECORD_ON_RABBIT_LUA = _lua.script("io/brokers/rabbitmq/in-flight/record-batch.lua")
STORE_IF_FREE_LUA = _lua.script("io/results/redis/store-if-free.lua")
STORE_IF_UNCHANGED_LUA = _lua.script("io/results/redis/store-if-unchanged.lua")
del _lua
