// The worker of the bundled page: as www/worker.js, with the glue built in unless the user loaded another engine.
import * as glue from 'engine-bindings';
import { serve } from '../../www/engine/serve.js';
import { answersOf } from '../../www/worker-parts.js';

serve(async () => self.localGlue ?? glue, answersOf);
