// What the page plays if its link has no walkthrough.
import { t } from '../tools/language.js';

export function example() {
  return [
    'title ' + t('What happens when the leader dies'),
    'put image v1',
    'say ' + t('Three members hold the same value.'),
    '',
    'step ' + t('Write a key'),
    'put image v2',
    'say ' + t('The write is on a majority of disks.'),
    '',
    'step ' + t('Crash the leader'),
    'ask ' + t('Is the write lost if the leader crashes?'),
    'option ' + t('Yes'),
    'answer ' + t('No'),
    'crash n1',
    'point {leader}',
    'say ' + t('%s takes over, and nothing is lost.', '{leader}'),
    '',
    'step ' + t('Restart %s', 'n1'),
    'restart n1',
    'say ' + t('n1 rejoins as a follower and catches up.'),
    '',
  ].join('\n');
}
