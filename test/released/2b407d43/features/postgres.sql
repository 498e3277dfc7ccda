CREATE TABLE public.arpeggio_past_runs (
    namespace_uid text NOT NULL COLLATE pg_catalog."C",
    uid text NOT NULL COLLATE pg_catalog."C",
    ended_at_ms bigint NOT NULL,
    workflow text NOT NULL,
    state text NOT NULL,
    summary text NOT NULL,
    details text NOT NULL
);
INSERT INTO public.arpeggio_past_runs VALUES ('19c3c36f-3587-44a4-a432-06a9891cae21', '9b0fd097-a27f-48ab-89d2-0e60e591e117', 1798280288060, 'past-succeeded', 'Succeeded', '{"uid":"9b0fd097-a27f-48ab-89d2-0e60e591e117","workflow":"past-succeeded","state":"Succeeded","message":"2 of 2 tasks succeeded","startedAt":"2026-12-26T10:18:07Z","duration":"649ms","finishedAt":"2026-12-26T10:18:08Z","total":2,"done":2,"failed":0,"tasks":["add","square"],"queues":["default"],"labels":{}}', '{"failures":[],"steps":[{"path":"spec.chain[0]","task":"add","seconds":0.6},{"path":"spec.chain[1]","task":"square","seconds":0.04}],"spec":{"chain":[{"args":[1,2],"task":"add"},{"task":"square"}]}}');
INSERT INTO public.arpeggio_past_runs VALUES ('19c3c36f-3587-44a4-a432-06a9891cae21', '56650956-5958-407f-af41-5c1801c3ce91', 1798280288141, 'past-failed', 'Failed', '{"uid":"56650956-5958-407f-af41-5c1801c3ce91","workflow":"past-failed","state":"Failed","message":"spec: task fail failed with RangeError: told to","startedAt":"2026-12-26T10:18:08Z","duration":"44ms","finishedAt":"2026-12-26T10:18:08Z","total":1,"done":1,"failed":1,"tasks":["fail"],"queues":["default"],"labels":{}}', '{"failures":[{"path":"spec","type":"RangeError","task":"fail","taskId":"56650956-5958-8000-8000-000000000000","message":"told to","worker":"worker@pod-of-history"}],"steps":[{"path":"spec","task":"fail","seconds":0.03}],"spec":{"task":"fail"}}');
ALTER TABLE ONLY public.arpeggio_past_runs
    ADD CONSTRAINT arpeggio_past_runs_pkey PRIMARY KEY (namespace_uid, uid);
CREATE INDEX arpeggio_past_runs_age ON public.arpeggio_past_runs USING btree (ended_at_ms);
CREATE INDEX arpeggio_past_runs_ended ON public.arpeggio_past_runs USING btree (namespace_uid, ended_at_ms DESC, uid DESC);
CREATE INDEX arpeggio_past_runs_workflow ON public.arpeggio_past_runs USING btree (namespace_uid, workflow, ended_at_ms DESC, uid DESC);
