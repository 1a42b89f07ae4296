import { z } from "zod";
import { ASSETS } from "../../web/mod.ts";
import { changeRoutes } from "./change.tsx";
import { downloadRoutes } from "./downloads.ts";
import { formRoutes } from "./forms.tsx";
import { orderRoutes } from "./orders.tsx";
import { type PageRoute, pageRoute } from "./page.tsx";
import { sessionRoutes } from "./session.tsx";
import { viewRoutes } from "./views.tsx";

const Asset = z.object({ name: z.enum(Object.keys(ASSETS) as (keyof typeof ASSETS)[]) });

export const pageRoutes: Record<string, PageRoute> = {
  ...viewRoutes,
  ...changeRoutes,
  ...orderRoutes,
  ...formRoutes,
  ...downloadRoutes,
  ...sessionRoutes,
  "/ui/assets/{name}": pageRoute("GET", "anybody", Asset, (_, { name }) => {
    const { text, type } = ASSETS[name];
    return new Response(text, {
      headers: {
        "content-type": `${type}; charset=utf-8`,
        "cache-control": "max-age=31536000, immutable",
      },
    });
  }),
};
