export { fencingPlanLines, planFencing } from "./fencing.ts";
export { constraintFor, type Move, movePlanLines, moveText, planMoves } from "./moves.ts";
export { isPromotableOn, lostSince, nameOf, nodeOf } from "./services.ts";
export { obstacleIn, troubleSince } from "./trouble.ts";
