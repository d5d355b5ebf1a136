# The same for providers of trust services, who notify within 24 hours (Article 23(4), second subparagraph).
early-warning: {after: aware, within: 24h}
notification:  {after: aware, within: 24h}
response:      {after: early-warning, within: 24h, ours: yes}
notice:        {after: abroad, ours: yes}
final:         {after: notification, within: 1 month, or: progress}
last-report:   {after: [progress, handled], within: 1 month, or: final}
